/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The ticks of one job in one process")
class TicksTest {

  private static final long HOUR = 3_600;

  private final Ticks ticks = new Ticks(Schedule.every(Duration.ofSeconds(2)));

  private static Now at(long seconds, long secondsAhead) {
    return new Now(
        PlayedTimetable.nanos(seconds * 1_000) + Long.MAX_VALUE / 2,
        Instant.ofEpochSecond(seconds + secondsAhead));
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

  /** Plans from just before {@code now}, as a new leader does, and starts the tick of that time. */
  private void run(Now now) {
    ticks.planAfter(now.wall().minusSeconds(1), now);
    ticks.onStarted(ticks.latestDue(now.wall()), now);
  }

  /** Sets the clock to {@code wallSeconds}, and returns the second of the next tick. */
  private long nextAfterSetting(long seconds, long wallSeconds) {
    Now now = at(seconds, wallSeconds - seconds);
    ticks.planAfter(now.wall(), now);
    return ticks.next().orElseThrow().getEpochSecond();
  }

  @Test
  @DisplayName("No tick is repeated after a step back, however often the job has started late")
  void lateStarts() {
    for (long seconds = 200; seconds <= 20_000; seconds += 200) {
      run(at(seconds, 0));
      ticks.onStarted(ticks.latestDue(at(seconds + 2, 0).wall()), at(seconds + 100, 0));
    }

    assertEquals(20_004, nextAfterSetting(20_101, 199));
  }

  @Test
  @DisplayName("The ticks between two runs under different wrong clocks do not count as done")
  void twoWrongClocks() {
    run(at(0, 8 * HOUR));
    run(at(5 * HOUR, 7 * HOUR));

    assertEquals(9 * HOUR + 2, nextAfterSetting(9 * HOUR, 9 * HOUR));
  }

  @ParameterizedTest
  @CsvSource({"30, 66", "32, 38"})
  @DisplayName("Small steps of the clock count as a jump once they total more than a minute")
  void smallSteps(long stepSeconds, long next) {
    run(at(0, 0));
    run(at(2, stepSeconds));
    run(at(4, 2 * stepSeconds));

    assertEquals(next, nextAfterSetting(5, 36));
  }

  @ParameterizedTest
  @CsvSource({"63, 2", "64, 0"})
  @DisplayName("The earliest ticks are forgotten after 64 jumps of the clock")
  void boundedMemory(int jumps, long next) {
    for (int jump = 0; jump <= jumps; jump++) {
      run(at(0, jump * HOUR));
    }

    assertEquals(next, nextAfterSetting(0, -1));
  }

  @Test
  @DisplayName("A tick that is not due yet is not pinned, so a later tick can replace it")
  void pinsOnlyDueTicks() {
    ticks.planAfter(Instant.EPOCH, at(0, 0));
    ticks.pinLatest(at(1, 0).wall());

    assertEquals(at(6, 0).wall(), ticks.latestDue(at(7, 0).wall()).tick());
  }
}
