/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Member;
import io.github.election4j.spi.StartOptions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Processes that have just started")
class WarmUpTest {

  private static final Duration CALM = Duration.ofNanos(500_000);

  /** Two of these, for the vote and the first heartbeat, outlast the configured lease. */
  private static final Duration COLD = Duration.ofMillis(80);

  private VirtualCluster cluster;

  private void start(Duration ceiling, Duration latency, Duration withoutPeers) {
    List<Member> all = List.of(Member.of("a", "a"), Member.of("b", "b"), Member.of("c", "c"));
    StartOptions options = StartOptions.DEFAULTS.withStretchUpTo(ceiling);
    cluster = VirtualCluster.of(all, options);
    setLatency(latency);
    pass(withoutPeers);
    cluster.startAll();
  }

  private void setLatency(Duration latency) {
    cluster.members().forEach(member -> member.latency = latency);
  }

  private void pass(Duration time) {
    cluster.pass(time);
  }

  private VirtualMember leader() {
    return cluster.active().getFirst();
  }

  @ParameterizedTest(name = "after {0} s without a peer")
  @ValueSource(longs = {0, 4, 77})
  @DisplayName("keep their first leader although they are slow, and then have the configured times")
  void slowStart(long seconds) {
    start(Timing.WIDE.minElectionTimeout(), COLD, Duration.ofSeconds(seconds));
    pass(Duration.ofSeconds(2));
    setLatency(CALM);
    pass(Duration.ofSeconds(3));

    assertEquals(1, leader().view.current().term());
    cluster.members().forEach(member -> assertEquals(Timing.LOCAL, member.driver.times().timing()));
  }

  @Test
  @DisplayName("ask for no more than their ceiling")
  void fixedTimes() {
    start(Timing.LOCAL.minElectionTimeout(), CALM, Duration.ZERO);
    pass(Duration.ofSeconds(1));

    assertEquals(Timing.LOCAL, leader().driver.times().timing());
  }
}
