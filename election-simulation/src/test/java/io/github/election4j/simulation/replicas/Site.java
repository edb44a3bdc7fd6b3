/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.testkit.Violation;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** What the applications of one run share. */
record Site(
    ReplicaPlan plan,
    Timeline timeline,
    RandomGenerator random,
    ReplicaHosts hosts,
    AddressPool addresses,
    Optional<WrongClock> wrongClock) {

  static final long POLL_NANOS = 20 * Nanos.MILLISECOND;

  record WrongClock(int host, long offsetNanos) {}

  static Site of(ReplicaPlan plan, Timeline timeline, RandomGenerator random, ReplicaHosts hosts) {
    // The lowest addresses win most first elections.
    Optional<WrongClock> wrongClock =
        plan.has(ReplicaPlan.Quirk.WRONG_CLOCK)
            ? Optional.of(
                new WrongClock(
                    random.nextInt(Math.min(2, plan.hosts())),
                    (random.nextBoolean() ? 3_600 : -3_600) * Nanos.SECOND))
            : Optional.empty();
    return new Site(plan, timeline, random, hosts, new AddressPool(plan, timeline), wrongClock);
  }

  long wallOffsetNanos(int host) {
    return wrongClock.filter(clock -> clock.host() == host).map(WrongClock::offsetNanos).orElse(0L);
  }

  /** Lets time pass until a condition holds, or throws a violation with the {@code state}. */
  void await(BooleanSupplier condition, long nanos, Invariant invariant, Supplier<String> state) {
    long deadline = timeline.now() + nanos;
    while (!condition.getAsBoolean()) {
      if (timeline.now() >= deadline) {
        throw new Violation(invariant, state.get());
      }
      timeline.runUntil(timeline.now() + POLL_NANOS);
    }
  }
}
