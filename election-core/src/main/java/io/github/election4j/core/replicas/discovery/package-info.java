/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * What the facts prove about a process. {@code ListRules} is the only place where a decision
 * differs by the kind of list (design, section 8 rules 7 and 8).
 */
package io.github.election4j.core.replicas.discovery;
