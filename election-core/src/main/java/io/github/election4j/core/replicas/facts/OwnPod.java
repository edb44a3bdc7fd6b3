/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

/** The pod in which this replica runs. No other pod ever has its {@code uid}. */
public record OwnPod(String uid, String name) {}
