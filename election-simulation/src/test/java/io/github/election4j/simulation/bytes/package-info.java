/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates whole processes at the level of bytes: the real driver, socket transport and group
 * commit, on simulated threads and disks. Start reading at {@code ByteSimulation}.
 */
package io.github.election4j.simulation.bytes;
