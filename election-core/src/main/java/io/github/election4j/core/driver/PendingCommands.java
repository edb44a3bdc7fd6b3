/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The application's commands, such as a hand-over or a membership change, that are waiting for the
 * state machine to emit their outcome as an effect.
 */
final class PendingCommands {

  /** The commands whose input the state machine has not processed yet. */
  private final IdentityHashMap<Input, Command<?>> submitted = new IdentityHashMap<>(1);

  private final List<Command<?>> commands = new ArrayList<>();

  private record Command<T extends Effect>(Class<T> outcomeType, CompletableFuture<T> outcome) {

    boolean completeBy(Effect effect) {
      return outcomeType.isInstance(effect) && outcome.complete(outcomeType.cast(effect));
    }
  }

  /**
   * Registers a command, which the first outcome of {@code outcomeType} from the step of {@code
   * input} on completes. The driver may take other steps before that step, and their outcomes
   * belong to earlier commands.
   */
  <T extends Effect> void add(Input input, Class<T> outcomeType, CompletableFuture<T> outcome) {
    submitted.put(input, new Command<>(outcomeType, outcome));
  }

  void onStep(Input input, List<Effect> effects) {
    if (!submitted.isEmpty() && submitted.containsKey(input)) {
      commands.add(submitted.remove(input));
    }
    for (Effect effect : effects) {
      if (effect instanceof Effect.HandOverEnded
          || (effect instanceof Effect.MembersProgress progress
              && progress.outcome() != Effect.MembersOutcome.STEP_CONFIRMED)) {
        commands.removeIf(command -> command.completeBy(effect));
      }
    }
  }
}
