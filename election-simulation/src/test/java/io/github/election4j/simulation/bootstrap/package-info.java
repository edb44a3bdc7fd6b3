/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates how members with disks form a cluster, and how they start again after losing their
 * disks. No second cluster may form. The runs use the simulation of messages.
 *
 * <p>In {@code EmptyStartRun}, a cluster whose initial members are listed or discovered grows to
 * seven members, with lengthened timeouts. Initial members lose their disks and restart with their
 * old options. New processes start at any time, even while they are cut off from the cluster.
 */
package io.github.election4j.simulation.bootstrap;
