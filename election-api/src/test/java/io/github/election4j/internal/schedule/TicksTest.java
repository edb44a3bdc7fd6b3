/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The ticks of one job in one process")
class TicksTest {

  private static final long HOUR = 3_600;

  private final Ticks ticks = new Ticks(Schedule.every(Duration.ofSeconds(2)));

  private static Now at(long seconds, long secondsAhead) {
    return new Now(
        Duration.ofSeconds(seconds).toNanos(), Instant.ofEpochSecond(seconds + secondsAhead));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, HOUR})
  @DisplayName(
      "The ticks that a wrong clock has skipped run after its correction, even if the clock was set"
          + " between a claim and its start")
  void correctedClock(long secondsAheadAtStart) {
    ticks.planAfter(Instant.EPOCH, at(0, 0));
    ticks.onStarted(ticks.latestDue(at(2, 0).wall()), at(2, secondsAheadAtStart));
    ticks.onStarted(ticks.latestDue(at(4, HOUR).wall()), at(4, HOUR));

    ticks.planAfter(at(5, 0).wall(), at(5, 0));

    assertEquals(Optional.of(at(6, 0).wall()), ticks.next());
  }
}
