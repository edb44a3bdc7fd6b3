/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates the attackers of the threat model among correct members: an intruder, replayed
 * messages, and a second process with the id of a member. The runs use the simulation of messages.
 */
package io.github.election4j.simulation.hostile;
