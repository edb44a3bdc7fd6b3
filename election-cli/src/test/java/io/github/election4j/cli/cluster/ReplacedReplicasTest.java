/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.cli.testkit.Replicas;
import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("Replicas that are replaced by others at new addresses")
@Tag("thorough")
@Isolated("replaces standard error, and counts the threads and the heap of the JVM")
class ReplacedReplicasTest {

  private static final PrintStream ERR = System.err;

  /**
   * The number of replacements before the measurement. A member remembers up to 255 former members,
   * so the heap grows until that limit is reached.
   */
  private static final int WARM_UP = 300;

  /**
   * The permitted heap growth per replaced replica. This limit is less than the size of one
   * remembered address.
   */
  private static final long MAX_BYTES_EACH = 64;

  /** An allowance for threads that start on demand and end when they are idle. */
  private static final int SPARE_THREADS = 2;

  private final List<WeakReference<Election>> closed = new ArrayList<>();

  /** Discards the log, because a log that is kept in memory would look like a memory leak. */
  @BeforeAll
  static void discardTheLog() {
    System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
  }

  @AfterAll
  static void showTheLog() {
    System.setErr(ERR);
  }

  @Test
  @DisplayName(
      "Replacing replicas does not leak threads, closed Election instances or entries in the member"
          + " list")
  void leaveNothingBehind() throws Exception {
    try (Replicas replicas = new Replicas((address, builder) -> {})) {
      replicas.start(5);
      Election survivor = replicas.awaitSettled();
      long threads = threads();
      replace(replicas, survivor, 4);
      expectAsBefore(replicas, threads);
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "replicas.replacements", matches = "\\d+")
  @DisplayName("Heap usage does not grow with the number of replicas that have been replaced")
  void leaveTheHeapAsItWas() throws Exception {
    int count = Integer.getInteger("replicas.replacements", 0);
    try (Replicas replicas = new Replicas((address, builder) -> {})) {
      replicas.start(5);
      Election survivor = replicas.awaitSettled();
      long threads = threads();
      long first = heap();
      replace(replicas, survivor, WARM_UP);
      expectAsBefore(replicas, threads);
      long before = heap();
      replace(replicas, survivor, count);
      expectAsBefore(replicas, threads);
      System.out.printf(
          "heap in KiB: %d at first, %d after %d replacements, %d after %d more; threads: %d, then"
              + " %d%n",
          first >> 10, before >> 10, WARM_UP, heap() >> 10, count, threads, threads());
      Await.until(
          "the heap is as it was",
          () -> heap() - before <= MAX_BYTES_EACH * count,
          () -> heap() - before + " bytes more");
    }
  }

  /**
   * Replaces the oldest replica {@code count} times. {@code survivor} is never replaced, so any
   * leak accumulates in that replica. The survivor is the leader during the first half of the
   * replacements, and follows changing leaders during the second half.
   */
  private void replace(Replicas replicas, Election survivor, int count) throws IOException {
    for (int done = 0; done < count; done++) {
      survivor.eligible(done < count / 2 || done == count - 1);
      replicas.start(1);
      Election oldest =
          replicas.all().stream().filter(each -> !each.equals(survivor)).findFirst().orElseThrow();
      replicas.stop(oldest);
      closed.add(new WeakReference<>(oldest));
      replicas.awaitSettled();
    }
  }

  private void expectAsBefore(Replicas replicas, long threads) {
    assertEquals(
        Set.copyOf(replicas.listed()),
        replicas.awaitSettled().status().members().stream()
            .map(Member::id)
            .collect(Collectors.toSet()));
    Await.until(
        "there are %d threads again".formatted(threads),
        () -> threads() <= threads + SPARE_THREADS,
        ReplacedReplicasTest::threads);
    Await.until(
        "the closed elections are collected",
        () -> {
          System.gc();
          closed.removeIf(each -> each.refersTo(null));
          return closed.isEmpty();
        },
        closed::size);
  }

  private static long threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("election-"))
        .count();
  }

  /**
   * Returns the used heap in bytes. The lowest of five samples is used, because the replicas keep
   * allocating memory.
   */
  private static long heap() {
    long least = Long.MAX_VALUE;
    for (int sample = 0; sample < 5; sample++) {
      System.gc();
      least =
          Math.min(least, Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    }
    return least;
  }
}
