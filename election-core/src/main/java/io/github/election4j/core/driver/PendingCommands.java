/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.machine.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The application's commands, such as a hand-over or a membership change, that are waiting for the
 * state machine to emit their outcome as an effect.
 */
final class PendingCommands {

  private final List<Command<?>> commands = new ArrayList<>();

  private record Command<T extends Effect>(Class<T> outcomeType, CompletableFuture<T> outcome) {

    boolean completeBy(Effect effect) {
      return outcomeType.isInstance(effect) && outcome.complete(outcomeType.cast(effect));
    }
  }

  /**
   * Registers a command. The next outcome of {@code outcomeType} completes all commands that are
   * waiting for that type.
   */
  <T extends Effect> void add(Class<T> outcomeType, CompletableFuture<T> outcome) {
    commands.add(new Command<>(outcomeType, outcome));
  }

  void completeBy(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.HandOverEnded
          || (effect instanceof Effect.MembersProgress progress
              && progress.outcome() != Effect.MembersOutcome.STEP_CONFIRMED)) {
        commands.removeIf(command -> command.completeBy(effect));
      }
    }
  }
}
