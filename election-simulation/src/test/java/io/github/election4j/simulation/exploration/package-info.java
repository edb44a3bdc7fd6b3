/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Explores all orders of messages, timers, writes and crashes in small clusters of the real
 * machine. Start reading at {@code Exploration}.
 *
 * <p>The search also tries changes of the promise length. Only equal states are merged, so no proof
 * of symmetry is needed. The first term of three members is searched completely (72,885 states).
 *
 * <p>For replicas, the test makes the choices that {@code core.replicas} makes in production:
 *
 * <ul>
 *   <li>It tries two proposals that share a member, and initial members that restart. A replica
 *       must bind itself to only one list of initial members, and that list must contain the
 *       replica's identity. A leader may be active only when all initial members are bound.
 *   <li>It tries changes of eligibility, changes of members, and resignations. A caretaker must
 *       never be active.
 * </ul>
 *
 * <p>The searches with replicas are not exhaustive: they stop after 2,000 states, or after 20,000
 * in CI. In the core's tests, {@code ReplicaRulesTest}, {@code CaretakerTest} and the scenarios
 * {@code replicas-*.txt} also cover proposals, the first term, restarts and the caretaker.
 */
package io.github.election4j.simulation.exploration;
