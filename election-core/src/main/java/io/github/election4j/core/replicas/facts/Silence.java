/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

/**
 * An address that does not answer, and why the latest call to it has failed.
 *
 * @param isRefused whether nothing listens there, which a replica that has not started yet explains
 */
public record Silence(String address, String reason, boolean isRefused) {}
