/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * When a replica founds, joins, leaves or gives up a cluster (design, section 8 rules 3 to 7). The
 * rules return values, such as a {@code BootstrapDecision} or a {@code RestartReason}.
 */
package io.github.election4j.core.replicas.cluster;
