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

@DisplayName("Turn")
class TurnTest {

  private static final int TURNS = 1_000;

  private final List<String> done = new ArrayList<>();

  // The tests reuse one object, because a turn runs equal actions only once.
  @SuppressWarnings("UnnecessaryLambda")
  private final Runnable last = () -> done.add("last");

  @Test
  @DisplayName("A turn runs an action once at its end, even if a nested turn adds the action again")
  void atEnd() {
    int single = 0;
    long begun = System.nanoTime();
    for (int turn = 0; turn < TURNS; turn++) {
      done.clear();
      Turn.take(
          () -> {
            Turn.atEnd(last);
            Turn.take(() -> Turn.atEnd(last));
            done.add("work");
          });
      single += done.equals(List.of("work", "last")) ? 1 : 0;
    }
    // A turn that exceeds MAX_NANOS, as on a cold or busy machine, also runs the action early.
    long longTurns = (System.nanoTime() - begun) / Turn.MAX_NANOS;
    assertTrue(
        single >= TURNS - longTurns, "%d single ends, %d long turns".formatted(single, longTurns));
  }

  @Test
  @DisplayName(
      "Turn.atEnd runs its action even if the turn's work throws, and runs it immediately outside"
          + " a turn")
  void failed() {
    assertThrows(
        IllegalStateException.class,
        () ->
            Turn.take(
                () -> {
                  Turn.atEnd(last);
                  throw new IllegalStateException("for the test");
                }));
    Turn.atEnd(last);
    assertEquals(List.of("last", "last"), done);
  }

  @Test
  @DisplayName("A turn that lasts over 5 ms also runs its pending actions before its end")
  void longTurn() {
    Turn.take(
        () -> {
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
