/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.core.machine.Lease;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Of a member,")
class LeaseMarginTest {

  private final LeaseMargin margin = new LeaseMargin();
  private Lease lease = Lease.NONE;

  private void show(Lease next, long nowNanos) {
    margin.onLease(lease, next, nowNanos);
    lease = next;
  }

  private static Lease until(long nanos) {
    return new Lease(true, 0, nanos);
  }

  private static Optional<Duration> nanos(long nanos) {
    return Optional.of(Duration.ofNanos(nanos));
  }

  @Test
  @DisplayName("the lease margin is unknown before a lease was renewed")
  void notRenewed() {
    assertEquals(Optional.empty(), margin.smallest());
    show(until(100), 0);
    assertEquals(Optional.empty(), margin.smallest());
  }

  @Test
  @DisplayName("the lease margin is what was left of it when it was renewed, at the worst of times")
  void smallest() {
    show(until(100), 0);
    show(until(150), 40);
    assertEquals(nanos(60), margin.smallest());
    show(until(200), 120);
    assertEquals(nanos(30), margin.smallest());
    show(until(300), 121);
    assertEquals(nanos(30), margin.smallest());
  }

  @Test
  @DisplayName("the lease margin is nothing when it ran out, and stays if it was given up")
  void ends() {
    show(until(100), 0);
    show(until(150), 40);
    show(new Lease(false, 0, 150), 145);
    assertEquals(nanos(60), margin.smallest());

    show(until(300), 200);
    assertEquals(Optional.empty(), margin.smallest());
    show(Lease.NONE, 300);
    assertEquals(nanos(0), margin.smallest());
  }
}
