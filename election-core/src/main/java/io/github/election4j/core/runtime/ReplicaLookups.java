/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Member;
import io.github.election4j.spi.ElectionPlan.UserThreads;
import io.github.election4j.spi.ReplicaList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Looks the replicas up on request, on one virtual thread that ends with the election. A supplier
 * so runs in the context of the thread that started the election, and a step never waits for it.
 */
final class ReplicaLookups implements Supplier<CompletableFuture<List<Member>>> {

  private final Components parts;
  private final ReplicaList list;
  private final Semaphore requests = new Semaphore(0);

  /** The result of the latest request. The policy makes one at a time. */
  private volatile CompletableFuture<List<Member>> pending = new CompletableFuture<>();

  ReplicaLookups(Components parts, ReplicaList list) {
    this.parts = parts;
    this.list = list;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The end of a driver does not fail.
  void start() {
    Thread thread = parts.threads().newUserThread(UserThreads.VIRTUAL, "replicas", this::run);
    parts.threads().start(thread);
    // A name service that hangs cannot be interrupted, and must not delay the close.
    parts
        .driver()
        .ended()
        .thenRun(
            () -> {
              thread.interrupt();
              parts.threads().untrack(thread);
            });
  }

  @Override
  public CompletableFuture<List<Member>> get() {
    CompletableFuture<List<Member>> result = new CompletableFuture<>();
    pending = result;
    requests.release();
    return result;
  }

  private void run() {
    while (!parts.view().current().isEnded()) {
      try {
        requests.acquire();
        lookUp(pending);
      } catch (InterruptedException endedOrBySupplier) {
        parts.log().debug(() -> "The lookup of replicas was interrupted");
      }
    }
  }

  private void lookUp(CompletableFuture<List<Member>> result) {
    try {
      result.complete(list.members());
    } catch (Throwable failure) {
      // Other languages throw checked exceptions too, and no lookup would follow an unfinished one.
      result.completeExceptionally(failure);
    }
  }
}
