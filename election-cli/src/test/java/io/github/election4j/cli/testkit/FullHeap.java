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
 * A process whose heap fills around a member: that of the command, or that of a program with the
 * library.
 *
 * <p>It lies in a package that no module has, so that an image can run it from the class path.
 */
public final class FullHeap {

  /** What the log of a program says when its leadership has ended. */
  public static final String LOSS = "a listener failed, on purpose";

  private static final String COMMAND = "io.github.election4j.cli.Main";
  private static final int MAX_BYTES = 1 << 20;
  private static final int MIN_BYTES = 16;
  private static final long PAUSE_NANOS = Duration.ofMillis(5).toNanos();

  /** Longer than a lease, and than the thread of the log waits for a line. */
  private static final long FULL_NANOS = Duration.ofSeconds(12).toNanos();

  /** Shorter than the timeout of the test, so that a failure shows what this process has logged. */
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(40).toNanos();

  /** What fills the heap: each holds the one before. */
  private record Block(byte[] bytes, Object before) {}

  private final AtomicBoolean full = new AtomicBoolean();

  private FullHeap() {}

  /**
   * Runs one of the two.
   *
   * @param arguments either a file whose appearance fills the heap and the words of the command, or
   *     the folder of a record and the address of a member that is alone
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
        .start(
            () -> {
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
    // A JDK class whose initialisation meets a full heap stays unusable. Any real program has
    // printed a record long before.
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
    // The first loss may have come while the heap was full, when no listener can throw.
    try (Election again = start(folder, address)) {
      await(TIMEOUT_NANOS, again::isLeader);
    }
    // A close waits for the log for 100 ms only, which a busy machine may not give its thread.
    await(TIMEOUT_NANOS, logged::get);
  }

  /** Returns whether {@link #LOSS} has been written. */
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

  /** The member warns of it, and its log must still take that. */
  private static void failAtTheLoss(Instant at, ElectionEvent event) {
    if (event instanceof ElectionEvent.LeadershipLost) {
      throw new IllegalStateException(LOSS);
    }
  }

  /** Takes no memory of its own. */
  private static void await(long nanos, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean() && System.nanoTime() - start < nanos) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private static boolean failed(Election election) {
    return election.status().role() == Role.FAILED;
  }

  /** Takes what there is, and what others give back, down to the smallest piece. */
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
