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

@DisplayName("A member's lease margin, which shows how close the lease came to expiring")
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
  @DisplayName("The lease margin metric is unknown until the lease has been renewed")
  void notRenewed() {
    assertEquals(Optional.empty(), margin.smallest());
    show(until(100), 0);
    assertEquals(Optional.empty(), margin.smallest());
  }

  @Test
  @DisplayName("The lease margin is the smallest remaining time that the lease had at any renewal")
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
  @DisplayName(
      "The lease margin metric drops to zero when the lease expires, but does not change when the"
          + " leader gives up the lease")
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
