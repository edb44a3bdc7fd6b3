/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.ElectionCounters.Absence;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.runtime.Metrics.Leaderless;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Of a member,")
class HealthTest {

  private final PublishedView.LeaseMargin margin = new PublishedView.LeaseMargin();
  private Lease lease = Lease.NONE;

  private void show(Lease next, long nowNanos) {
    margin.noted(lease, next, nowNanos);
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

  private Leaderless absence = new Leaderless(true, 100, 0, 0);

  private static Absence nanos(long now, long longest, long total) {
    return new Absence(Duration.ofNanos(now), Duration.ofNanos(longest), Duration.ofNanos(total));
  }

  @Test
  @DisplayName("its time without a leader begins with the member")
  void first() {
    assertEquals(nanos(7, 7, 7), absence.soFar(107));
    absence = absence.noted(true, 110);
    assertEquals(nanos(20, 20, 20), absence.soFar(120));
  }

  @Test
  @DisplayName("its time without a leader is the present one, the longest, and all together")
  void several() {
    absence = absence.noted(false, 130);
    assertEquals(nanos(0, 30, 30), absence.soFar(500));
    absence = absence.noted(false, 600);
    absence = absence.noted(true, 700);
    assertEquals(nanos(10, 30, 40), absence.soFar(710));
    assertEquals(nanos(50, 50, 80), absence.soFar(750));
    absence = absence.noted(false, 760);
    assertEquals(nanos(0, 60, 90), absence.soFar(1_000));
  }
}
