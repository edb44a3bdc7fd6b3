/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The deferral of actions by Turn.take() and Turn.atEnd()")
class TurnTest {

  private static final int TURNS = 1_000;

  private final List<String> done = new ArrayList<>();

  // The tests reuse one Runnable, because Turn.atEnd() merges actions only if they are equal.
  @SuppressWarnings("UnnecessaryLambda")
  private final Runnable last = () -> done.add("last");

  @Test
  @DisplayName(
      "An action passed to Turn.atEnd() runs once when the outermost Turn.take() ends, even"
          + " if a nested call adds the action again")
  void atEnd() {
    int single = 0;
    long begun = System.nanoTime();
    for (int turn = 0; turn < TURNS; turn++) {
      done.clear();
      Turn.take(() -> {
        Turn.atEnd(last);
        Turn.take(() -> Turn.atEnd(last));
        done.add("work");
      });
      single += done.equals(List.of("work", "last")) ? 1 : 0;
    }
    // If Turn.take() runs for longer than MAX_NANOS, as on a cold or busy machine, the action runs
    // one extra time before Turn.take() ends.
    long longTurns = (System.nanoTime() - begun) / Turn.MAX_NANOS;
    assertTrue(
        single >= TURNS - longTurns, "%d single ends, %d long turns".formatted(single, longTurns));
  }

  @Test
  @DisplayName(
      "An action that is passed to Turn.atEnd() runs even if Turn.take() throws, and runs"
          + " immediately outside Turn.take()")
  void failed() {
    assertThrows(
        IllegalStateException.class,
        () ->
            Turn.take(() -> {
              Turn.atEnd(last);
              throw new IllegalStateException("for the test");
            }));
    Turn.atEnd(last);
    assertEquals(List.of("last", "last"), done);
  }

  @Test
  @DisplayName(
      "If Turn.take() has been running for over 5 ms, Turn.atEnd() runs the pending actions early")
  void longTurn() {
    Turn.take(() -> {
      long begun = System.nanoTime();
      while (System.nanoTime() - begun <= 6_000_000) {
        Thread.onSpinWait();
      }
      Turn.atEnd(last);
      done.add("work");
      Turn.atEnd(last);
    });
    assertEquals(List.of("last", "work", "last"), done);
  }
}
