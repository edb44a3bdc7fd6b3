/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

/** One process of a member. The judge reads {@code launchNanos} before it starts the process. */
record Incarnation(String member, long launchNanos) {}
