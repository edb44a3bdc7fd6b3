/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A process that fills its heap while a member runs. The member is either started by {@code
 * election run} or embedded through the library API.
 *
 * <p>This class is in a package that belongs to no module, so that a jlink image can run the class
 * from the class path.
 */
public final class FullHeap {

  /** The message that appears in the log when the embedded member loses its leadership. */
  public static final String LOSS = "a listener failed, on purpose";

  private static final String COMMAND = "io.github.election4j.cli.Main";
  private static final int MAX_BYTES = 1 << 20;
  private static final int MIN_BYTES = 16;
  private static final long PAUSE_NANOS = Duration.ofMillis(5).toNanos();

  /**
   * How long the heap stays full. This is longer than a lease, and longer than the logging thread's
   * idle timeout.
   */
  private static final long FULL_NANOS = Duration.ofSeconds(12).toNanos();

  /**
   * The maximum time to wait for a condition. This limit is shorter than the test's timeout, so
   * that a failed test can print this process's log.
   */
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(40).toNanos();

  /**
   * One of the objects that fill the heap. Each block references the previous block, so that no
   * block is garbage collected.
   */
  private record Block(byte[] bytes, Object before) {}

  private final AtomicBoolean full = new AtomicBoolean();

  private FullHeap() {}

  /**
   * Runs the command or an embedded member, depending on the arguments.
   *
   * @param arguments for the command, a file whose creation triggers the filling of the heap,
   *     followed by the command's arguments; for an embedded member, the state directory and the
   *     address of the only member
   */
  public static void main(String[] arguments) throws Exception {
    List<String> words = Arrays.asList(arguments);
    FullHeap heap = new FullHeap();
    if (words.size() > 2) {
      heap.command(Path.of(words.get(0)), words.subList(1, words.size()));
    } else {
      heap.embedded(Path.of(words.get(0)), words.get(1));
    }
  }

  private void command(Path sign, List<String> words) throws Exception {
    full.set(true);
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          while (!Files.exists(sign)) {
            LockSupport.parkNanos(PAUSE_NANOS);
          }
          fill();
        });
    Class.forName(COMMAND)
        .getMethod("main", String[].class)
        .invoke(null, (Object) words.toArray(String[]::new));
  }

  private void embedded(Path folder, String address) throws Exception {
    // Initialize the JDK classes that a record's toString() needs now, because a class whose
    // initialization fails on a full heap stays unusable. A real application would have initialized
    // these classes long before the heap fills.
    Objects.requireNonNull(new Block(new byte[0], "").toString());
    AtomicBoolean logged = watchLog();
    Election election = start(folder, address);
    boolean led = election.awaitLeader(Duration.ofMinutes(1)).id().equals("a");
    full.set(true);
    Thread filling = Thread.ofPlatform().start(this::fill);
    await(FULL_NANOS, () -> false);
    full.set(false);
    filling.join();
    await(TIMEOUT_NANOS, () -> election.isLeader() || failed(election));
    System.out.println(
        led + " " + election.isLeader() + " " + election.status().failure().orElse("well"));
    election.close();
    // Cause a second loss of leadership. The first loss may have happened while the heap was full,
    // when the listener could not allocate the exception that it throws.
    try (Election again = start(folder, address)) {
      await(TIMEOUT_NANOS, again::isLeader);
    }
    // Wait for the log message, because close() waits only 100 ms for the logging thread, which may
    // not run within that time on a busy machine.
    await(TIMEOUT_NANOS, logged::get);
  }

  /** Returns a flag that is set when {@link #LOSS} is written to standard error. */
  private static AtomicBoolean watchLog() {
    AtomicBoolean logged = new AtomicBoolean();
    PrintStream original = System.err;
    System.setErr(
        new PrintStream(original, true, StandardCharsets.UTF_8) {
          @Override
          public void println(String line) {
            original.println(line);
            logged.compareAndSet(false, line.contains(LOSS));
          }
        });
    return logged;
  }

  private static Election start(Path folder, String address) {
    return Election.builder("a")
        .member("a", address)
        .stateDirectory(folder)
        .listener(FullHeap::failAtTheLoss)
        .start();
  }

  /**
   * A listener that throws when the leadership is lost. The member logs the exception as a warning,
   * which proves that logging still works.
   */
  private static void failAtTheLoss(Instant at, ElectionEvent event) {
    if (event instanceof ElectionEvent.LeadershipLost) {
      throw new IllegalStateException(LOSS);
    }
  }

  /** Waits for the condition, for at most {@code nanos}, without allocating memory. */
  private static void await(long nanos, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean() && System.nanoTime() - start < nanos) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private static boolean failed(Election election) {
    return election.status().role() == Role.FAILED;
  }

  /**
   * Fills the heap with progressively smaller blocks, including any memory that other threads
   * release meanwhile.
   */
  private void fill() {
    Object last = this;
    int bytes = MAX_BYTES;
    while (full.get()) {
      try {
        last = new Block(new byte[bytes], last);
      } catch (OutOfMemoryError noMemory) {
        bytes = Math.max(MIN_BYTES, bytes / 2);
      }
    }
    if (last == this) {
      throw new IllegalStateException("nothing was taken");
    }
  }
}
