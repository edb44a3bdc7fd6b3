/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The timers of the event loop")
class TimerQueueTest {

  /** Near the end of the clock's numbers, so that all that is compared wraps around. */
  private static final long START = Math.subtractExact(Long.MAX_VALUE, 50);

  private final TimerQueue timers = new TimerQueue();
  private final List<Integer> fired = new ArrayList<>();

  private TimerQueue.Entry add(long after, int number) {
    return timers.add(START + after, () -> fired.add(number));
  }

  /** Whether the thread must be woken for it. */
  private boolean wakes(TimerQueue.Entry timer) {
    return timers.needsWakeUp(timer);
  }

  private void fire(long after) {
    timers.fireDue(START + after, Runnable::run);
  }

  @Test
  @DisplayName("Timers fire once each, in the order of their due times")
  void firesOnceInOrder() {
    add(200, 3);
    add(100, 1);
    add(100, 2);
    assertEquals(100, timers.nanosUntilWakeUp(START));
    fire(99);
    assertEquals(List.of(), fired);
    fire(150);
    assertEquals(List.of(1, 2), fired);
    assertEquals(50, timers.nanosUntilWakeUp(START + 150));
    fire(1_000);
    fire(1_000);
    assertEquals(List.of(1, 2, 3), fired);
    assertEquals(TimerQueue.FOREVER, timers.nanosUntilWakeUp(START + 1_000));
  }

  @Test
  @DisplayName("A cancelled timer does not fire")
  void cancelledTimerDoesNotFire() {
    TimerQueue.Entry timer = add(100, 1);
    add(100, 2);
    timer.cancel();
    timer.cancel();
    fire(100);
    assertEquals(List.of(2), fired);
  }

  @Test
  @DisplayName(
      "A new timer does not wake the event loop unless the loop would otherwise sleep past the"
          + " timer's due time")
  void onlyAnEarlierTimerNeedsAWakeUp() {
    assertEquals(TimerQueue.FOREVER, timers.nanosUntilWakeUp(START));
    assertTrue(wakes(add(100, 1)));
    assertEquals(100, timers.nanosUntilWakeUp(START));
    assertFalse(wakes(add(100, 2)));
    assertFalse(wakes(add(101, 3)));
    assertTrue(wakes(add(99, 4)));
  }

  @Test
  @DisplayName(
      "A series of timers that are cancelled before they are due, such as heartbeat timeouts, does"
          + " not keep waking the event loop")
  void cancelledCallTimeoutsNeedNoWakeUp() {
    assertEquals(TimerQueue.FOREVER, timers.nanosUntilWakeUp(START));
    int woken = 0;
    for (int beat = 0; beat < 1_000; beat++) {
      long now = beat * 50L;
      TimerQueue.Entry first = add(now + 100, 1);
      TimerQueue.Entry second = add(now + 100, 2);
      woken += (wakes(first) ? 1 : 0) + (wakes(second) ? 1 : 0);
      first.cancel();
      assertTrue(timers.nanosUntilWakeUp(START + now + 1) > 50);
      second.cancel();
      assertTrue(timers.nanosUntilWakeUp(START + now + 2) > 50);
    }
    assertEquals(2, woken);
    assertTrue(timers.nanosUntilWakeUp(START + 999 * 50L + 100) > 0);
  }

  @Test
  @DisplayName("A cancelled timer causes at most one more wake-up of the event loop")
  void cancelledTimerLeavesOneWakeUp() {
    add(100, 1).cancel();
    assertEquals(90, timers.nanosUntilWakeUp(START + 10));
    assertEquals(TimerQueue.FOREVER, timers.nanosUntilWakeUp(START + 100));
    assertEquals(TimerQueue.FOREVER, timers.nanosUntilWakeUp(START + 101));
  }
}
