/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.timeouts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.driver.context.Delay;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which delays of a process count: design, section 7 rule 2. */
class DelayTrackerTest {

  private static final long PAUSE = Duration.ofMillis(90).toNanos();

  private final DelayTracker delays = new DelayTracker(DelayTracker.DEFAULT_PERIOD);

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @DisplayName(
      "The delay tracker records every kind of delay, even immediately after the process"
          + " has started")
  void countsAtOnce(Delay.Kind kind) {
    Delay delay = new Delay(kind, PAUSE);
    delays.onDelay(delay, 0);
    assertEquals(delay, delays.longest(1));
  }

  @Test
  @DisplayName(
      "Each running Election instance adds 2 ms to the delay that DelayTracker estimates for the"
          + " process")
  void expectsADelayOfManyElections() {
    for (int election = 0; election < 45; election++) {
      delays.onElectionStarted();
    }
    assertEquals(PAUSE, delays.longest(Duration.ofHours(1).toNanos()).nanos());

    for (int election = 0; election < 45; election++) {
      delays.onElectionEnded();
    }
    assertEquals(Delay.NONE, delays.longest(0));
  }

  @Test
  @DisplayName("A process has few elections while at most ten are running")
  void fewElections() {
    IntStream.range(0, 10).forEach(any -> delays.onElectionStarted());
    assertTrue(delays.hasFewElections());
    delays.onElectionStarted();
    assertFalse(delays.hasFewElections());
    delays.onElectionEnded();
    assertTrue(delays.hasFewElections());
  }
}
