/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.core.simulation.Timeline;
import io.github.election4j.spi.StartOptions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The first term of a cluster with disks")
class FirstTermTest {

  private static final List<Member> MEMBERS =
      Stream.of("a", "b", "c").map(id -> Member.of(id, id)).toList();

  private final Timeline timeline = new Timeline();

  /** Runs a new cluster for a while, and returns the term of its active leader. */
  @SuppressWarnings("FutureReturnValueIgnored") // The views show the outcome.
  private long found(boolean fromClock) {
    Map<String, VirtualMember> network = new LinkedHashMap<>();
    StartOptions options = StartOptions.DEFAULTS.withFirstTermFromClock(fromClock);
    MEMBERS.forEach(
        self ->
            network.put(
                self.id(), new VirtualMember("g", self, MEMBERS, timeline, network, options)));
    network.values().forEach(member -> member.driver.start(true));
    timeline.runUntil(timeline.now() + Duration.ofSeconds(5).toNanos());
    return network.values().stream()
        .filter(member -> member.view.isActive())
        .findFirst()
        .orElseThrow()
        .view
        .current()
        .term();
  }

  @Test
  @DisplayName("is 1 by default")
  void isOne() {
    assertEquals(1, found(false));
  }

  @Test
  @DisplayName("is higher for a cluster that is created again, if it comes from the clock")
  void rises() {
    long first = found(true);

    assertTrue(found(true) > first);
  }
}
