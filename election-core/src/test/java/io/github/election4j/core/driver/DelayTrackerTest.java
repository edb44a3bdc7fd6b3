/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.core.platform.ManualPlatform;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which delays of a process count: design, section 7 rule 2. */
class DelayTrackerTest {

  private static final long WARM_UP = DelayTracker.Periods.DEFAULTS.warmUp().toNanos();
  private static final long PAUSE = Duration.ofMillis(90).toNanos();

  private final ManualPlatform clock = new ManualPlatform();
  private final long warm = clock.nanoTime() + WARM_UP;
  private final DelayTracker delays = new DelayTracker(clock, DelayTracker.Periods.DEFAULTS);

  @ParameterizedTest
  @CsvSource({"TIMER,false", "QUORUM,false", "LEADER,false", "EXPIRY,true", "ELECTIONS,true"})
  @DisplayName("During the warm-up only an expired lease and an estimate count")
  void ignoresTheWarmUp(Delay.Kind kind, boolean counts) {
    Delay delay = new Delay(kind, PAUSE);
    delays.onDelay(delay, warm - 1);
    assertEquals(counts ? delay : Delay.NONE, delays.longest(warm));

    delays.onDelay(delay, warm);
    assertEquals(delay, delays.longest(warm));
  }

  @Test
  @DisplayName("Each election counts as 2 ms for as long as it runs")
  void expectsADelayOfManyElections() {
    for (int election = 0; election < 45; election++) {
      delays.onElectionStarted();
    }
    assertEquals(PAUSE, delays.longest(warm + Duration.ofHours(1).toNanos()).nanos());

    for (int election = 0; election < 45; election++) {
      delays.onElectionEnded();
    }
    assertEquals(Delay.NONE, delays.longest(warm));
  }
}
