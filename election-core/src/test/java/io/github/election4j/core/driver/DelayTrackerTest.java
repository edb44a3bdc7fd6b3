/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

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
  @DisplayName("A peer that is heard in the first half of the warm-up does not prolong it")
  void hearsAPeerEarly() {
    delays.onPeerHeard(warm - WARM_UP / 2);
    delays.onPeerHeard(warm - 1);

    assertFalse(delays.isWarmingUp(warm));
  }

  @Test
  @DisplayName("Only the first message from a peer starts the warm-up again, which forgets nothing")
  void warmsUpAgainOnce() {
    Delay earlier = new Delay(Delay.Kind.TIMER, PAUSE);
    Delay longer = new Delay(Delay.Kind.TIMER, 2 * PAUSE);
    long warmAgain = warm + WARM_UP;
    delays.onDelay(earlier, warm);

    delays.onPeerHeard(warm);
    delays.onDelay(longer, warmAgain - 1);
    assertEquals(earlier, delays.longest(warmAgain));

    delays.onPeerHeard(warmAgain);
    delays.onDelay(longer, warmAgain);
    assertEquals(longer, delays.longest(warmAgain));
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
