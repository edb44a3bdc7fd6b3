/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.machine.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The commands of the application that wait for the effect with their outcome. */
final class PendingCommands {

  private final List<Command<?>> commands = new ArrayList<>();

  private record Command<T extends Effect>(Class<T> outcomeType, CompletableFuture<T> outcome) {

    boolean completeBy(Effect effect) {
      return outcomeType.isInstance(effect) && outcome.complete(outcomeType.cast(effect));
    }
  }

  /** The next outcome of this type completes all commands that wait for the type. */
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
