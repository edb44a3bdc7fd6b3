/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import static java.util.Objects.requireNonNull;

import io.github.election4j.core.platform.DiskExecutor;
import io.github.election4j.core.platform.Platform;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Makes the calls that wait for the disk of a store, one at a time, and returns their results. */
final class StoreThread implements Executor, AutoCloseable {

  private final DiskExecutor executor;

  /** {@code loader} becomes the thread's context class loader. */
  StoreThread(Platform platform, ClassLoader loader) {
    this(platform.newDiskExecutor(loader));
  }

  StoreThread(DiskExecutor executor) {
    this.executor = executor;
  }

  @Override
  public void execute(Runnable task) {
    executor.execute(task);
  }

  /** Runs an action after all earlier ones. The result fails if the thread was closed. */
  <T> CompletableFuture<T> submit(Callable<T> action) {
    CompletableFuture<T> result = new CompletableFuture<>();
    try {
      executor.execute(() -> {
        try {
          result.complete(action.call());
        } catch (Throwable failure) {
          result.completeExceptionally(failure);
        }
      });
    } catch (RejectedExecutionException closed) {
      result.completeExceptionally(closed);
    }
    return result;
  }

  /** Runs an action, and returns or throws its result, also if the caller is interrupted. */
  <T> T call(Callable<T> action) throws IOException {
    return await(submit(action));
  }

  static <T> T await(CompletableFuture<T> result) throws IOException {
    try {
      return result.join();
    } catch (CompletionException failed) {
      switch (requireNonNull(failed.getCause())) {
        case IOException refused -> throw refused;
        case RuntimeException unchecked -> throw unchecked;
        case Error unchecked -> throw unchecked;
        default -> throw failed;
      }
    }
  }

  /** Ends the thread when all submitted actions have run. */
  @Override
  public void close() {
    executor.shutdown();
  }
}
