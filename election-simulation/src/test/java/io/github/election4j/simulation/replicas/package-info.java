/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Simulates replicas without disks on a platform like Kubernetes, with scaling, rolling updates,
 * reused addresses and stale lists. Start reading at {@code ReplicaRun}.
 */
package io.github.election4j.simulation.replicas;
