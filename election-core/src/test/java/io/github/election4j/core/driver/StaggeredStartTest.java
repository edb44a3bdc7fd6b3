/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Member;
import io.github.election4j.core.machine.SlowRestart;
import io.github.election4j.core.testkit.TestPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Warnings during a staggered start of three persistent members")
class StaggeredStartTest {

  private static final List<String> IDS = List.of("a", "b", "c");
  private static final Duration START = Duration.ofSeconds(30);

  private final VirtualCluster cluster =
      VirtualCluster.of(IDS.stream().map(id -> Member.of(id, id)).toList(), TestPlan.local());
  private final List<String> warnings = new ArrayList<>();

  private void start(String id) {
    cluster.member(id).restart();
    cluster.member(id).monitor.sendWarningsTo((topic, message) -> warnings.add(topic));
    cluster.pass(START);
  }

  private void stop(String id) {
    cluster.crash(id);
    cluster.pass(START);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "Three persistent members that start, restart and stop one after another log warnings"
          + " only after a long outage")
  void warnOnlyIfItLasts() {
    IDS.forEach(cluster::crash);
    IDS.forEach(this::start);
    for (String id : IDS) {
      stop(id);
      start(id);
    }
    assertEquals(1, cluster.active().size());
    stop("a");
    cluster.crash("b");
    cluster.pass(Duration.ofSeconds(14));
    assertEquals(List.of(), warnings);

    cluster.pass(SlowRestart.DURATION);
    assertEquals(
        List.of("no leader for long", "no reply from a", "no reply from b"),
        warnings.stream().sorted().toList());
  }
}
