/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Counters, health and messages for operators. {@link io.github.election4j.core.monitor.Monitor}
 * listens to one driver. Nothing in this package steers an election.
 */
package io.github.election4j.core.monitor;
