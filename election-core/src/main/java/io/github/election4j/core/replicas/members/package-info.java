/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Which members a leader wants (design, section 8 rule 2). {@code MemberMonitor} reduces the facts
 * to {@code MemberFacts}, and {@code MemberChoice} is a function from those to the next members.
 * The scripts in the tests' folder {@code member-choice} show its results.
 */
package io.github.election4j.core.replicas.members;
