/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

@DisplayName("The store that the users of a term share")
class SharedStoreTest {

  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final SharedStore shared = new SharedStore(term -> new RecordingStore(term, lines::add));

  /** A thread that uses the store until {@link #end}, and ignores interrupts meanwhile. */
  private static final class User {
    private final CompletableFuture<Store> began = new CompletableFuture<>();
    private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    private final FutureTask<Boolean> result;
    private final Thread thread;

    User(SharedStore shared, long term) {
      result =
          new FutureTask<>(() -> {
            shared.use(
                term,
                store -> {
                  began.complete(store);
                  mayEnd.join();
                  store.cleanUp();
                });
            return true;
          });
      thread = Thread.ofPlatform().daemon().start(result);
    }

    void awaitBlocked() {
      Await.until("the user waits", () -> thread.getState() == Thread.State.WAITING);
      assertFalse(began.isDone());
    }

    void end() throws InterruptedException, ExecutionException {
      mayEnd.complete(null);
      result.get();
    }
  }

  private SharedStore loadingAfter(CompletableFuture<?> mayLoad) {
    return new SharedStore(term -> {
      mayLoad.join();
      return new RecordingStore(term, lines::add);
    });
  }

  @Test
  @DisplayName("The first user loads the store, a second waits for it, and the last user closes it")
  void firstAndLast() throws Exception {
    CompletableFuture<Void> mayLoad = new CompletableFuture<>();
    SharedStore slow = loadingAfter(mayLoad);
    User task = new User(slow, 1);
    User job = new User(slow, 1);
    task.awaitBlocked();
    job.awaitBlocked();

    mayLoad.complete(null);
    assertSame(task.began.join(), job.began.join());
    task.end();
    assertEquals(List.of("loaded 1"), lines);
    job.end();
    assertEquals(List.of("loaded 1", "closed 1"), lines);
  }

  @RepeatedTest(20)
  @DisplayName("A first user that ends at once does not close the store before a user that waits")
  void quickFirstUser() throws Exception {
    CompletableFuture<Void> mayLoad = new CompletableFuture<>();
    SharedStore slow = loadingAfter(mayLoad);
    User job = new User(slow, 1);
    job.awaitBlocked();
    User task = new User(slow, 1);
    task.awaitBlocked();

    job.mayEnd.complete(null);
    mayLoad.complete(null);
    job.end();
    task.began.join();

    assertEquals(List.of("loaded 1"), lines);
    task.end();
  }

  @Test
  @DisplayName("After a failed load, the next user loads the store")
  void failedLoad() throws Exception {
    AtomicBoolean isDown = new AtomicBoolean(true);
    SharedStore flaky =
        new SharedStore(term -> {
          if (isDown.getAndSet(false)) {
            throw new IOException("on purpose");
          }
          return new RecordingStore(term, lines::add);
        });

    assertThrows(IOException.class, () -> flaky.use(1, Store::cleanUp));
    flaky.use(1, Store::cleanUp);

    assertEquals(List.of("loaded 1", "closed 1"), lines);
  }

  @Test
  @DisplayName("useIfOpen() uses only the open store of its own term, and never loads a store")
  void ifOpen() throws Exception {
    assertFalse(shared.useIfOpen(1, Store::cleanUp));
    User task = new User(shared, 1);
    task.began.join();

    assertFalse(shared.useIfOpen(2, Store::cleanUp));
    assertTrue(
        shared.useIfOpen(
            1,
            store -> {
              task.end();
              store.cleanUp();
            }));

    assertFalse(shared.useIfOpen(1, Store::cleanUp));
    assertEquals(List.of("loaded 1", "closed 1"), lines);
  }

  @Test
  @DisplayName("After a second win, the load waits for an old run that ignores its interrupt")
  void secondWin() throws Exception {
    User old = new User(shared, 1);
    old.began.join();
    old.thread.interrupt();
    User next = new User(shared, 2);
    next.awaitBlocked();

    old.mayEnd.complete(null);
    next.began.join();

    assertEquals(List.of("loaded 1", "closed 1", "loaded 2"), lines);
    next.end();
  }

  @Test
  @DisplayName("An interrupt ends the wait for the store of an earlier term")
  void interrupted() throws Exception {
    User old = new User(shared, 1);
    old.began.join();
    User next = new User(shared, 2);
    next.awaitBlocked();

    next.thread.interrupt();

    Throwable thrown = assertThrows(ExecutionException.class, next.result::get).getCause();
    assertInstanceOf(InterruptedException.class, thrown);
    old.end();
    assertEquals(List.of("loaded 1", "closed 1"), lines);
  }
}
