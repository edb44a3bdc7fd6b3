/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.ElectionEvent;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/** Emits each warning for the operator once, until its cause is resolved. */
final class Warnings {

  /** Bounds the memory that senders with made-up ids can consume. */
  private static final int MAX_REMEMBERED = 512;

  private final RaftState state;
  private final Set<String> given = new HashSet<>();

  Warnings(RaftState state) {
    this.state = state;
  }

  /** Warns once if {@code holds}; otherwise settles the warning. */
  void whether(boolean holds, String peer, String subject, Supplier<String> message) {
    if (holds) {
      once(peer, subject, message.get());
    } else {
      settle(peer, subject);
    }
  }

  /**
   * Forgets a warning whose cause is resolved, so that it is emitted again if the cause returns.
   */
  void settle(String peer, String subject) {
    given.removeIf(said -> said.startsWith(peer + '/' + subject));
  }

  void once(String peer, String subject, String message) {
    if (given.size() < MAX_REMEMBERED && given.add(peer + '/' + subject)) {
      state.emit(new Effect.Announce(new ElectionEvent.Warning(state.term(), message)));
    }
  }
}
