/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.core.driver.DelayTracker.Periods;
import io.github.election4j.core.machine.Delay;
import io.github.election4j.core.platform.ManualPlatform;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a process remembers of its delays: design, section 7 rules 2 and 3. */
class DelayTrackerTest {

  private static final long WARM_UP = Periods.DEFAULTS.warmUp().toNanos();
  private static final long PERIOD = Periods.DEFAULTS.period().toNanos();
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final Delay PAUSE = new Delay(Delay.Kind.TIMER, Duration.ofMillis(90).toNanos());

  private final ManualPlatform clock = new ManualPlatform();
  private final long start = clock.nanoTime();
  private final DelayTracker delays = new DelayTracker(clock, Periods.DEFAULTS);

  @Test
  @DisplayName("A measured delay counts after the warm-up, for at most a minute")
  void ignoresTheWarmUp() {
    delays.onMeasured(PAUSE, start + WARM_UP - 1);
    assertEquals(0, delays.longest(start + WARM_UP).nanos());
    delays.onMeasured(PAUSE, start + WARM_UP);
    assertEquals(PAUSE, delays.longest(start + WARM_UP + 30 * SECOND));
    assertEquals(0, delays.longest(start + WARM_UP + 60 * SECOND).nanos());
  }

  @Test
  @DisplayName("A delay that returns counts for five to ten minutes, as far as it has returned")
  void remembersWhatReturns() {
    long second = start + 200 * SECOND;
    delays.onMeasured(PAUSE, start + WARM_UP);
    delays.onMeasured(PAUSE, start + WARM_UP + 5 * SECOND);
    assertEquals(0, delays.longest(second).nanos(), "one burst is a single near miss");

    Delay longer = new Delay(Delay.Kind.TIMER, 5 * PAUSE.nanos());
    delays.onMeasured(longer, second);

    assertEquals(longer, delays.longest(second));
    assertEquals(PAUSE, delays.longest(second + PERIOD));
    assertEquals(0, delays.longest(second + 2 * PERIOD).nanos());
  }

  @Test
  @DisplayName("A delay that has cost a leadership counts for five to ten minutes at once")
  void remembersALoss() {
    Delay expiry = new Delay(Delay.Kind.EXPIRY, PAUSE.nanos());
    delays.remember(expiry, start);

    assertEquals(expiry, delays.longest(start + PERIOD));
    assertEquals(0, delays.longest(start + 2 * PERIOD).nanos());
  }

  @ParameterizedTest
  @CsvSource({"1, 2, 2", "45, 90, 90", "100, 200, 100", "1000, 2000, 750"})
  @DisplayName(
      "Many elections count as a delay, and as a longer one for 15 s when a process is busy")
  void expectsADelayOfManyElections(int elections, long busyMillis, long idleMillis) {
    long later = start + 10 * PERIOD;
    for (int i = 0; i < elections; i++) {
      delays.onElectionStarted(start);
    }
    assertEquals(busyMillis, millisAt(start + 14 * SECOND));
    assertEquals(idleMillis, millisAt(start + 15 * SECOND));

    delays.onBusy(later);
    assertEquals(busyMillis, millisAt(later + 14 * SECOND));
    assertEquals(idleMillis, millisAt(later + 15 * SECOND));

    for (int i = 0; i < elections; i++) {
      delays.onElectionEnded(later + PERIOD);
    }
    assertEquals(busyMillis, millisAt(later + PERIOD));
    assertEquals(0, millisAt(later + PERIOD + 15 * SECOND));
  }

  @Test
  @DisplayName("A delay while a process is busy ends 15 s after that, however often it returns")
  void forgetsTheDelaysOfRestarts() {
    for (int restart = 1; restart <= 3; restart++) {
      long now = start + restart * 40L * SECOND;
      delays.onBusy(now);
      delays.onMeasured(PAUSE, now + SECOND);

      assertEquals(PAUSE, delays.longest(now + 29 * SECOND));
      assertEquals(0, millisAt(now + 30 * SECOND));
    }
  }

  @Test
  @DisplayName("A delay that begins while a process is busy, and goes on, is never forgotten")
  void keepsADelayThatOutlastsTheStart() {
    delays.onElectionStarted(start);
    for (int second = 4; second < 120; second++) {
      if (second % 10 == 4) {
        delays.onMeasured(PAUSE, start + second * SECOND);
      }
      assertEquals(PAUSE, delays.longest(start + second * SECOND), "after %d s".formatted(second));
    }
  }

  private long millisAt(long nowNanos) {
    return Duration.ofNanos(delays.longest(nowNanos).nanos()).toMillis();
  }
}
