/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Runs the machine of one election: inputs in, effects out. Nothing here blocks, starts a thread or
 * decides a rule of the election. {@link io.github.election4j.core.driver.GroupDriver} explains the
 * threads, the ownership and the order.
 */
package io.github.election4j.core.driver;
