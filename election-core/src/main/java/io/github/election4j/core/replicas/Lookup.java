/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

/**
 * A lookup that has returned addresses.
 *
 * @param startedNanos when it began. Its answer describes a moment at most the staleness before
 * @param namesSelf whether the answer has the address of this replica
 */
record Lookup(long startedNanos, boolean namesSelf) {}
