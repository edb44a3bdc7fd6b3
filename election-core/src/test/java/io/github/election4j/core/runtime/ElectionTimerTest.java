/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.log.MemberLog;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The alarm of an election")
class ElectionTimerTest {

  private static final long MILLI = 1_000_000;

  private final Host host = new Host();
  private final SerialExecutor executor = new SerialExecutor(host, MemberLog.ofNobody());
  private final List<String> order = new CopyOnWriteArrayList<>();
  private final List<Long> late = new CopyOnWriteArrayList<>();

  @AfterEach
  void end() {
    host.leave();
  }

  private ElectionTimer alarm(Runnable wakeUp) {
    return new ElectionTimer(host, executor, Clock.SYSTEM, MILLI, () -> {}, wakeUp, late::add);
  }

  @Test
  @DisplayName("rings once, at the moment that it was set to last: an earlier one, or a later one")
  void newestMoment() {
    AtomicLong rang = new AtomicLong();
    ElectionTimer timer = alarm(() -> rang.set(System.nanoTime()));
    long begin = System.nanoTime();
    executor.execute(
        () -> {
          timer.set(begin + TimeUnit.HOURS.toNanos(1));
          timer.set(begin + 2 * MILLI);
          timer.set(begin + 30 * MILLI);
        });
    Await.until("it has rung", () -> rang.get() != 0);
    assertTrue(rang.get() - begin >= 30 * MILLI, () -> "after " + (rang.get() - begin));
    assertEquals(0, timer.lateNanos());
  }

  private static Clock clocks(AtomicLong now) {
    return new Clock() {
      @Override
      public long nanoTime() {
        return now.get();
      }

      @Override
      public Instant wallTime() {
        return Instant.EPOCH;
      }
    };
  }

  @Test
  @DisplayName("lets those who are waiting go first when it is late, and tells by how much")
  void late() {
    AtomicLong now = new AtomicLong(System.nanoTime());
    Clock standingStill = clocks(now);
    ElectionTimer timer =
        new ElectionTimer(
            host, executor, standingStill, MILLI, () -> {}, () -> order.add("wake-up"), late::add);
    executor.execute(
        () -> {
          timer.set(now.get());
          now.addAndGet(TimeUnit.SECONDS.toNanos(1));
          timer.checkDeadline();
          executor.execute(
              () -> {
                order.add("waiting");
                now.addAndGet(TimeUnit.SECONDS.toNanos(1));
              });
        });
    Await.until("both have happened", () -> order.size() == 2);
    assertEquals(List.of("waiting", "wake-up"), order);
    assertEquals(1, late.size());
    assertTrue(late.getFirst() >= TimeUnit.SECONDS.toNanos(1));
  }

  @Test
  @DisplayName("is not late when it was set to a moment that had passed")
  void passed() {
    ElectionTimer timer = alarm(() -> order.add("wake-up"));
    executor.execute(
        () -> {
          timer.set(System.nanoTime() - TimeUnit.SECONDS.toNanos(1));
          assertTrue(timer.lateNanos() < TimeUnit.SECONDS.toNanos(1));
        });
    Await.until("it has rung", () -> !order.isEmpty());
    assertTrue(late.stream().allMatch(nanos -> nanos < TimeUnit.SECONDS.toNanos(1)));
  }

  @Test
  @DisplayName("does not ring any more when it is cancelled")
  void cancelled() {
    ElectionTimer timer = alarm(() -> order.add("wake-up"));
    executor.execute(
        () -> {
          timer.set(System.nanoTime());
          timer.cancel();
        });
    host.after(10 * MILLI, () -> order.add("later"));
    Await.until("time has passed", () -> !order.isEmpty());
    assertEquals(List.of("later"), order);
  }

  @Test
  @DisplayName("rings again, whatever the one before has thrown, and on a platform thread")
  void survives() {
    ElectionTimer timer =
        alarm(
            () -> {
              order.add("virtual: " + Thread.currentThread().isVirtual());
              throw new StackOverflowError("on purpose");
            });
    executor.execute(() -> timer.set(System.nanoTime()));
    Await.until("it has rung", () -> order.size() == 1);
    executor.execute(() -> timer.set(System.nanoTime()));
    Await.until("it rings again", () -> order.size() == 2);
    assertEquals(List.of("virtual: false", "virtual: false"), order);
  }

  @Test
  @DisplayName("brings all leaders of a process to one beat, from whatever moment they begin")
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
      "brings all that wait for a leader to the answers before their moments, and then to them")
  void lookAt() {
    long interval = 50 * MILLI;
    assertEquals(160 * MILLI, ElectionTimer.checkTime(199 * MILLI, 0, interval));
    assertEquals(199 * MILLI, ElectionTimer.checkTime(199 * MILLI, 160 * MILLI, interval));
    assertEquals(-140 * MILLI, ElectionTimer.checkTime(-99 * MILLI, -200 * MILLI, interval));
    assertEquals(
        150 * MILLI, ElectionTimer.checkTime(150 * MILLI, 100 * MILLI, interval), "the next beat");
  }
}
