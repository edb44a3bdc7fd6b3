/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates members with disks at the level of messages: the real machine and driver, under random
 * faults of networks, processes, disks and clocks. Start reading at {@code SimulatedRun}.
 */
package io.github.election4j.simulation.messages;
