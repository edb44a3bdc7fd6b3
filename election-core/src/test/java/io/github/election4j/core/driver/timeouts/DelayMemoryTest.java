/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.timeouts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.driver.context.Delay;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** For how long a delay counts: design, section 7 rule 3. */
class DelayMemoryTest {

  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final long MILLISECOND = Duration.ofMillis(1).toNanos();

  /** Close to the overflow of the clock. */
  private static final long START = Long.MAX_VALUE - 45 * SECOND;

  private DelayMemory memory = DelayMemory.empty(DelayTracker.DEFAULT_PERIOD.toNanos());

  private void add(Delay.Kind kind, long millis, long second) {
    memory = memory.with(new Delay(kind, millis * MILLISECOND), START + second * SECOND);
  }

  private long millisAt(long second) {
    return memory.longest(START + second * SECOND).nanos() / MILLISECOND;
  }

  @Test
  @DisplayName(
      "The adaptive timeouts are based on the longest delay that was observed in the last 30"
          + " seconds")
  void longestWins() {
    add(Delay.Kind.TIMER, 300, 0);
    add(Delay.Kind.QUORUM, 100, 20);

    assertEquals(
        List.of(300L, 100L, 100L, 0L),
        List.of(millisAt(29), millisAt(30), millisAt(49), millisAt(50)));
  }

  @ParameterizedTest
  @CsvSource({"EXPIRY", "LEADER"})
  @DisplayName(
      "A delay that caused a loss of leadership affects the adaptive timeouts for two minutes")
  void remembersALoss(Delay.Kind kind) {
    add(kind, 300, 0);

    assertEquals(List.of(300L, 0L), List.of(millisAt(119), millisAt(120)));
  }

  @Test
  @DisplayName(
      "When a delay recurs, the shorter of the two delays affects the adaptive timeouts for five"
          + " minutes")
  void recurs() {
    add(Delay.Kind.TIMER, 100, 0);
    add(Delay.Kind.TIMER, 500, 200);

    assertEquals(
        List.of(500L, 100L, 100L, 0L),
        List.of(millisAt(229), millisAt(230), millisAt(499), millisAt(500)));
  }

  @Test
  @DisplayName(
      "The adaptive timeouts do not treat a delay as recurring if the previous delay occurred five"
          + " minutes earlier")
  void doesNotRecurAfterThePeriod() {
    add(Delay.Kind.TIMER, 100, 0);
    add(Delay.Kind.TIMER, 100, 300);

    assertEquals(0, millisAt(330));
  }

  @Test
  @DisplayName("The adaptive timeouts treat a series of growing delays as a recurring delay")
  void growingDelaysRecur() {
    for (int pause = 0; pause < 4; pause++) {
      add(Delay.Kind.TIMER, 600 + 100L * pause, 15L * pause);
    }

    assertEquals(700, millisAt(100));
  }

  @Test
  @DisplayName(
      "The adaptive timeouts ignore estimated delays when deciding whether a delay is recurring")
  void estimatesDoNotRecur() {
    add(Delay.Kind.ELECTIONS, 1_000, 0);
    add(Delay.Kind.ELECTIONS, 1_000, 40);
    add(Delay.Kind.TIMER, 100, 80);

    assertEquals(0, millisAt(110));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @DisplayName(
      "DelayMemory remembers every delay in a long random series for at least 29 seconds, using"
          + " fewer than 150 entries")
  void staysSmall(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    for (long millis = 0; millis < 900_000; millis += 50) {
      long now = START + millis * MILLISECOND;
      Delay delay = new Delay(Delay.Kind.QUORUM, random.nextLong(40, 400) * MILLISECOND);
      memory = memory.with(delay, now);

      assertTrue(memory.longest(now + 29 * SECOND - 1).nanos() >= delay.nanos());
      assertTrue(memory.entries().size() < 150, () -> memory.entries().size() + " entries");
    }
    assertEquals(0, millisAt(1_200));
  }

  @Test
  @DisplayName(
      "The adaptive timeouts treat two measured delays as recurring even if an estimated delay was"
          + " recorded between them")
  void estimateKeepsEvidence() {
    add(Delay.Kind.TIMER, 400, 0);
    add(Delay.Kind.ELECTIONS, 500, 40);
    add(Delay.Kind.TIMER, 400, 90);

    assertEquals(400, millisAt(179));
  }
}
