/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.internal.schedule.StartedRun;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * The names under which runs are under way. A run under the name of a scheduled job has that name
 * to itself, whereas calls with another name may share it. For any thread.
 */
final class OpenNames {
  /** {@code owner} is present if one run has the name to itself, and then {@code calls} is 0. */
  private record Use(Optional<StartedRun> owner, int calls) {}

  private final ConcurrentMap<String, Use> uses = new ConcurrentHashMap<>();

  boolean isOpen(String name) {
    return uses.containsKey(name);
  }

  boolean tryAcquire(StartedRun run) {
    return uses.putIfAbsent(run.name(), new Use(Optional.of(run), 0)) == null;
  }

  /** Has no effect the second time, even if a later run has acquired the name. */
  void release(StartedRun run) {
    uses.remove(run.name(), new Use(Optional.of(run), 0));
  }

  /** Fails while the run of a closed registration still has the name. */
  boolean tryShare(String name) {
    Use first = new Use(Optional.empty(), 1);
    return uses.merge(
            name,
            first,
            (use, one) ->
                use.owner().isPresent() ? use : new Use(Optional.empty(), use.calls() + 1))
        .owner()
        .isEmpty();
  }

  void unshare(String name) {
    uses.computeIfPresent(
        name, (key, use) -> use.calls() == 1 ? null : new Use(Optional.empty(), use.calls() - 1));
  }
}
