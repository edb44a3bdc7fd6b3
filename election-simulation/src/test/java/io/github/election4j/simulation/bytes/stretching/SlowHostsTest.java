/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.stretching;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.simulation.bytes.Dice;
import io.github.election4j.simulation.bytes.Host;
import io.github.election4j.simulation.bytes.HostCluster;
import io.github.election4j.simulation.bytes.Plan;
import io.github.election4j.simulation.bytes.RunContext;
import io.github.election4j.simulation.bytes.SimulatedMember;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Repeats {@code SlowMembersTest} at the level of bytes. {@code -Dslow.seeds} runs more seeds. */
@DisplayName("Hosts with a permanently slow network or disk")
@Tag("thorough")
class SlowHostsTest {

  /**
   * What the lease at the ceiling tolerates, also if the clocks are at the bounds of their drift.
   */
  private static final long MAX_DELAY_NANOS = 900 * MILLISECOND;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("slow.seeds", 4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @DisplayName(
      "The cluster elects a stable leader even if the quorum must include a host with a"
          + " permanently slow network or disk")
  void elect(long seed) {
    assertElects(Plan.calm(2), seed);
    assertElects(Plan.calmAndFast(2), seed);
  }

  @ParameterizedTest
  @ValueSource(longs = {138000158, 138000159, 138000186})
  @DisplayName("With LOCAL and a needed voter about 300 ms away, each group gets an active leader")
  void farQuorum(long seed) {
    assertElects(Plan.calmAndFast(2), seed);
  }

  private static void assertElects(Plan plan, long seed) {
    Dice dice = new Dice(seed);
    RunContext run = RunContext.of(plan, dice);
    HostCluster cluster = new HostCluster(run);
    cluster.network().useRealWindows();
    cluster.boot();
    run.timeline().runUntil(5 * SECOND);
    Host slow = dice.oneOf(cluster.hosts());
    long delay = dice.between(0, MAX_DELAY_NANOS);
    long ofDisk = dice.oneOf(List.of(0L, delay / 2, delay));
    slow.disk().slowDownForGood(ofDisk);
    cluster
        .network()
        .linksOf(slow.number())
        .forEach(link -> link.slowDownForGood((delay - ofDisk) / 2));
    run.timeline().runUntil(10 * SECOND);

    Host lost = dice.oneOf(cluster.hosts().stream().filter(host -> !host.equals(slow)).toList());
    cluster.network().linksOf(lost.number()).forEach(link -> link.stallFor(3_600 * SECOND));
    run.timeline().runUntil(35 * SECOND);
    int leaderships = cluster.leaderships();
    run.timeline().runUntil(50 * SECOND);

    assertEquals(leaderships, cluster.leaderships());
    for (String group : List.of("g0", "g1")) {
      assertTrue(
          cluster.hosts().stream()
              .flatMap(host -> host.member(group).stream())
              .anyMatch(SimulatedMember::isActive),
          group);
    }
  }
}
