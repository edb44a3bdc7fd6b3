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
  private final Set<String> emitted = new HashSet<>();

  Warnings(RaftState state) {
    this.state = state;
  }

  /** Warns once if {@code condition} holds; otherwise clears the warning. */
  void warnOrClear(boolean condition, String peer, String subject, Supplier<String> message) {
    if (condition) {
      warnOnce(peer, subject, message.get());
    } else {
      clear(peer, subject);
    }
  }

  /**
   * Forgets a warning whose cause is resolved, so that it is emitted again if the cause returns.
   */
  void clear(String peer, String subject) {
    emitted.removeIf(key -> key.startsWith(peer + '/' + subject));
  }

  /**
   * Calls {@link #warnOnce} unless this node is a replica. This method is for warnings about
   * differing member lists or identities, which are normal among replicas.
   */
  void warnUnlessReplica(String peer, String subject, String message) {
    if (!state.replica) {
      warnOnce(peer, subject, message);
    }
  }

  void warnOnce(String peer, String subject, String message) {
    warnOnceFor(peer, subject, "", message);
  }

  /** Warns once for each {@code instance} of a subject, such as each identity of a member. */
  void warnOnceFor(String peer, String subject, String instance, String message) {
    String topic = peer + '/' + subject;
    if (emitted.size() < MAX_REMEMBERED && emitted.add(topic + instance)) {
      state.emit(
          new Effect.Announce(new ElectionEvent.Warning(state.term(), message), Cause.NONE, topic));
    }
  }
}
