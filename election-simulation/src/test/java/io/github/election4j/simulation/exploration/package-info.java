/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Explores all orders of messages, timers, writes and crashes in small clusters of the real
 * machine. Start reading at {@code Exploration}.
 */
package io.github.election4j.simulation.exploration;
