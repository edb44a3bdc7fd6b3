/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.driver.context.SerialExecutor;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.platform.ManualPlatform;
import io.github.election4j.core.platform.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The election timer")
class ElectionTimerTest {

  private static final long MILLI = 1_000_000;

  private final ManualPlatform platform = new ManualPlatform();
  private final Scheduler scheduler = platform.newScheduler();
  private final SerialExecutor executor = new SerialExecutor(scheduler, MemberLog.withoutMember());
  private final List<Long> fired = new ArrayList<>();
  private final List<Long> late = new ArrayList<>();
  private Runnable onDeadline = () -> {};

  private final ElectionTimer timer =
      new ElectionTimer(
          platform,
          scheduler,
          executor,
          MILLI,
          new ElectionTimer.Listener() {
            @Override
            public void beforeCheck(long lateNanos) {}

            @Override
            public void onDeadline() {
              fired.add(platform.nanoTime());
              onDeadline.run();
            }

            @Override
            public void onLate(long lateNanos) {
              late.add(lateNanos);
            }
          });

  @AfterEach
  void end() {
    scheduler.shutdown();
  }

  @Test
  @DisplayName(
      "The election timer fires once, at the most recently set deadline, whether that is"
          + " earlier or later than the previous deadline")
  void newestDeadline() {
    timer.set(TimeUnit.HOURS.toNanos(1));
    timer.set(2 * MILLI);
    timer.set(30 * MILLI);
    platform.elapse(Duration.ofHours(2));
    assertEquals(List.of(30 * MILLI), fired);
    assertEquals(0, timer.lateNanos());
  }

  @Test
  @DisplayName(
      "An overdue election timer lets other pending work run once before firing, and reports how"
          + " late it was")
  void late() {
    timer.set(0);
    platform.pause(Duration.ofSeconds(1));
    platform.elapse(Duration.ZERO);
    assertEquals(List.of(), fired);

    platform.pause(Duration.ofSeconds(1));
    platform.elapse(Duration.ZERO);
    assertEquals(List.of(2_000 * MILLI), fired);
    assertEquals(List.of(1_000 * MILLI), late);
  }

  @Test
  @DisplayName(
      "The election timer does not report a delay if the deadline was already in the past when the"
          + " timer was set")
  void passed() {
    timer.set(-1_000 * MILLI);
    platform.elapse(Duration.ZERO);
    assertEquals(List.of(0L), fired);
    assertEquals(List.of(), late);
  }

  @Test
  @DisplayName("A cancelled election timer does not fire")
  void cancelled() {
    timer.set(0);
    timer.cancel();
    platform.elapse(Duration.ofHours(1));
    assertEquals(List.of(), fired);
  }

  @Test
  @DisplayName("The election timer fires again even after its listener has thrown an error")
  void survives() {
    onDeadline =
        () -> {
          throw new StackOverflowError("on purpose");
        };
    timer.set(0);
    platform.elapse(Duration.ofMillis(1));
    timer.set(MILLI);
    platform.elapse(Duration.ZERO);
    assertEquals(List.of(0L, MILLI), fired);
  }

  @Test
  @DisplayName(
      "The election timer aligns the heartbeats of all leaders in a process, regardless of"
          + " when each leader started")
  void oneBeat() {
    long interval = 50 * MILLI;
    long early = interval - interval / ElectionTimer.EARLY_DIVISOR;
    for (long begin = -interval; begin < interval; begin += 7_777) {
      long beat = begin;
      for (int count = 0; count < 2 * ElectionTimer.EARLY_DIVISOR; count++) {
        long next = ElectionTimer.alignToBeat(beat + early, interval);
        assertTrue(
            next - beat >= early && next - beat <= interval, "an interval is " + (next - beat));
        beat = next;
      }
      assertEquals(0, Math.floorMod(beat, interval), "begun at " + begin);
    }
  }

  @Test
  @DisplayName(
      "For a distant deadline, the election timer wakes up just after the last heartbeat is due,"
          + " and again at the deadline")
  void checkTime() {
    long interval = 50 * MILLI;
    assertEquals(160 * MILLI, ElectionTimer.checkTime(199 * MILLI, 0, interval));
    assertEquals(199 * MILLI, ElectionTimer.checkTime(199 * MILLI, 160 * MILLI, interval));
    assertEquals(-140 * MILLI, ElectionTimer.checkTime(-99 * MILLI, -200 * MILLI, interval));
    assertEquals(
        150 * MILLI, ElectionTimer.checkTime(150 * MILLI, 100 * MILLI, interval), "the next beat");
  }
}
