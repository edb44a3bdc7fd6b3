/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.core.app.EventDispatcher;
import io.github.election4j.core.app.TestThreads;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.SystemPlatform;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Fills a real heap, because a planted error leaves its handler all the memory that it wants. */
@DisplayName("Recovery from a full heap")
@Tag("thorough")
class FullHeapTest {

  enum Callback {
    PERIODIC_TASK,
    LISTENER,
    STORE_TASK
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A callback that ran out of memory is called again after memory has been freed")
  void calledAgain(Callback callback) throws Exception {
    Process process = OtherJvm.start(Program.class, List.of("-Xms16m", "-Xmx16m"), callback.name());
    try {
      assertTrue(process.waitFor(90, TimeUnit.SECONDS), "the process goes on");
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertEquals(0, process.exitValue(), output);
    } finally {
      process.destroyForcibly();
    }
  }

  /** The second call of the callback fills the heap. Fails unless one follows the recovery. */
  static final class Program {

    /** Longer than the pause between two runs of a periodic task. */
    private static final long FULL_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicReference<Object> retained = new AtomicReference<>();
    private volatile boolean mayFill;

    public static void main(String[] arguments) {
      new Program().run(Callback.valueOf(arguments[0]));
    }

    private void run(Callback callback) {
      Runnable trigger = register(callback);
      trigger.run();
      awaitCalls(1);
      trigger.run();
      // The first call of a method may load classes, which fails once the heap is full.
      pause();
      mayFill = true;
      awaitCalls(2);
      long start = System.nanoTime();
      while (System.nanoTime() - start < FULL_NANOS) {
        // Takes what the other threads have released meanwhile.
        tryRetain(1);
      }
      retained.set(null);
      int before = calls.get();
      trigger.run();
      awaitCalls(before + 1);
    }

    /** Returns what causes one more call. */
    private Runnable register(Callback callback) {
      Platform platform = SystemPlatform.INSTANCE;
      TestThreads threads = TestThreads.on(platform);
      return switch (callback) {
        case PERIODIC_TASK -> {
          threads
              .scheduler()
              .everySecond(() -> {
                onCall();
                return true;
              });
          yield () -> {};
        }
        case LISTENER -> {
          EventDispatcher events = new EventDispatcher(threads.threads(), platform, threads.log());
          events.addListener((at, event) -> onCall());
          ElectionEvent event = new ElectionEvent.LeadershipGained(1);
          yield () -> events.dispatch(Instant.EPOCH, event, () -> {});
        }
        case STORE_TASK -> {
          Executor store = platform.newInheritingDiskExecutor();
          yield () -> store.execute(this::onCall);
        }
      };
    }

    private void onCall() {
      try {
        if (calls.get() == 1) {
          while (!mayFill) {
            pause();
          }
          fill();
        }
      } finally {
        calls.incrementAndGet();
      }
    }

    /** Throws when not even an array of one element fits. */
    private void fill() {
      for (int length = 1 << 16; length > 1; ) {
        if (!tryRetain(length)) {
          length /= 16;
        }
      }
      while (true) {
        retain(1);
      }
    }

    private boolean tryRetain(int length) {
      try {
        retain(length);
        return true;
      } catch (OutOfMemoryError noMemory) {
        return false;
      }
    }

    private void retain(int length) {
      Object[] block = new Object[length];
      block[0] = retained.get();
      retained.set(block);
    }

    private void awaitCalls(int expected) {
      long start = System.nanoTime();
      while (calls.get() < expected) {
        if (System.nanoTime() - start > TIMEOUT_NANOS) {
          throw new AssertionError("call " + expected + " did not come");
        }
        pause();
      }
    }

    private static void pause() {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }
}
