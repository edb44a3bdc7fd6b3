/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates how members with disks form a cluster, and how they start again after losing their
 * disks. No second cluster may form. The runs use the simulation of messages.
 */
package io.github.election4j.simulation.bootstrap;
