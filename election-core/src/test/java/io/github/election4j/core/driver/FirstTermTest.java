/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.core.testkit.TestPlan;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The first term of a cluster of persistent members")
class FirstTermTest {

  private static final List<Member> MEMBERS =
      Stream.of("a", "b", "c").map(id -> Member.of(id, id)).toList();

  /** Runs a cluster that is created after {@code delay}, and returns the term of its leader. */
  private static long bootstrap(boolean fromClock, Duration delay) {
    VirtualCluster cluster =
        VirtualCluster.of(MEMBERS, TestPlan.local().firstTermFromClock(fromClock));
    cluster.pass(delay);
    cluster.startAll();
    cluster.pass(Duration.ofSeconds(5));
    return cluster.active().getFirst().view().term();
  }

  @Test
  @DisplayName("The first term of a cluster of persistent members is 1 by default")
  void isOne() {
    assertEquals(1, bootstrap(false, Duration.ZERO));
  }

  @Test
  @DisplayName(
      "If the first term is derived from the clock, a cluster that is created later starts with a"
          + " higher term")
  void rises() {
    long first = bootstrap(true, Duration.ZERO);

    assertTrue(bootstrap(true, Duration.ofSeconds(5)) > first);
  }
}
