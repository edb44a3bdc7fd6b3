/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

/**
 * A lookup that has returned.
 *
 * @param startedNanos when it began. It describes a moment at most the staleness before
 * @param size the number of its addresses
 * @param namesSelf whether it includes this replica
 */
public record ListAnswer(long startedNanos, long receivedNanos, int size, boolean namesSelf) {}
