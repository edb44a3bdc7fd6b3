/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Checks that the state machine alone makes a resumption safe. Start reading at {@code
 * MachinesRun}.
 *
 * <p>No driver runs here. A leader gets a window at every expiry of its lease, and no follower
 * waits for it, so far more leaders wake up to a successor than in production. No lease may resume
 * after another member was active. The driver's rules only restrict the windows, and the packages
 * {@code jobs}, {@code replicas} and {@code bytes} check those rules.
 *
 * <p>Leaders pause, resign, stretch their leases, and change between one and five voters. In every
 * third seed the members have volatile votes, and many restart just before their leader wakes up.
 */
package io.github.election4j.simulation.resumption;
