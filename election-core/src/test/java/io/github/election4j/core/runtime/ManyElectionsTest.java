/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Leader;
import io.github.election4j.NotLeaderException;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("Resource use over many successive leader elections")
@Tag("thorough")
@Isolated("it counts the threads and the heap of the process")
class ManyElectionsTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int WARM_UP = 150;
  private static final int ELECTIONS = 1_000;

  /** A KiB for each election: less than one parked thread or unanswered call. */
  private static final long TOLERATED_BYTES = 1_024L * ELECTIONS;

  @TempDir private Path directory;

  @Test
  @DisplayName(
      "Neither the thread count nor the heap usage grows while a cluster goes through many leader"
          + " elections")
  void nothingGrows() throws Exception {
    try (InMemoryCluster cluster =
        InMemoryCluster.builder().members(3).each((id, builder) -> fast(builder)).start()) {
      long firstTerm = holdElections(cluster, WARM_UP);
      int threads = lastingThreads();
      long bytes = usedBytes();

      long lastTerm = holdElections(cluster, ELECTIONS);
      assertTrue(lastTerm - firstTerm >= ELECTIONS, lastTerm + " after " + firstTerm);
      long grown = usedBytes() - bytes;
      assertTrue(grown < TOLERATED_BYTES, "the heap has grown by " + grown + " bytes");
      Await.until(
          "there are no more threads than before: " + threads,
          () -> lastingNow().size() <= threads,
          this::liveThreads);
    }
  }

  private static void fast(ElectionBuilder builder) {
    builder
        .timing(ElectionSettings.Timing.LOCAL)
        .heartbeatInterval(Duration.ofMillis(5))
        .electionTimeout(Duration.ofMillis(20), Duration.ofMillis(40))
        .lease(Duration.ofMillis(20))
        .rpcTimeout(Duration.ofMillis(20));
  }

  /** Lets one leader after another resign, and returns the last one's term. */
  private static long holdElections(InMemoryCluster cluster, int elections) throws Exception {
    long term = 0;
    for (int election = 0; election < elections; election++) {
      Leader leader = cluster.awaitLeader(PATIENCE);
      try {
        term = cluster.member(leader.id()).resign(PATIENCE).term();
      } catch (NotLeaderException lostItMeanwhile) {
        term = leader.term();
      }
    }
    return term;
  }

  /** The threads between two heartbeats, which come and go: the fewest of several looks. */
  private int lastingThreads() {
    return IntStream.range(0, 3).map(look -> lastingNow().size()).min().orElseThrow();
  }

  /** Those that send while the JDK's scheduler is late come and go with the load, and are few. */
  private List<String> lastingNow() {
    return liveThreads().stream().filter(name -> !name.endsWith("-call")).toList();
  }

  private List<String> liveThreads() {
    try {
      return ThreadDump.libraryThreads(directory);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** What is in use after a collection: the least of several looks. */
  private static long usedBytes() {
    long fewest = Long.MAX_VALUE;
    for (int look = 0; look < 5; look++) {
      System.gc();
      fewest =
          Math.min(fewest, Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    }
    return fewest;
  }

  /** The threads of this JVM, virtual ones included, which the JDK shows in a dump only. */
  static final class ThreadDump {

    private static final Pattern NAME = Pattern.compile("^#\\d+ \"(election-[^\"]*)\"");

    private ThreadDump() {}

    static List<String> libraryThreads(Path directory) throws IOException, InterruptedException {
      Path dump = directory.resolve("threads.txt");
      Process jcmd =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                  Long.toString(ProcessHandle.current().pid()),
                  "Thread.dump_to_file",
                  "-overwrite",
                  dump.toString())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      assertEquals(0, jcmd.waitFor(), "exit of jcmd");
      try (Stream<String> lines = Files.lines(dump)) {
        return lines
            .map(NAME::matcher)
            .filter(Matcher::find)
            .map(matcher -> matcher.group(1))
            .sorted()
            .toList();
      } finally {
        Files.delete(dump);
      }
    }
  }
}
