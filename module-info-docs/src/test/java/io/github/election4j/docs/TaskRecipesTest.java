/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import io.github.election4j.transport.inmemory.ManualElection;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each task that the documentation prints, and the simpler form that it warns against. */
@DisplayName("The tasks in the pages and in the API's Javadoc")
@Tag("thorough")
class TaskRecipesTest {

  /** No stall of the machine ends this grace period. */
  private static final Duration GRACE = Duration.ofMinutes(1);

  /** A call of {@code whileLeader} on one line, or up to the end of its lambda. */
  private static final Pattern TASK =
      Pattern.compile("(?ms)^( *)election\\.whileLeader\\((?:[^\\n]*\\);$|.*?^\\1 *}\\);$)");

  @TempDir private Path folder;

  static List<String> writingTasks() throws IOException {
    return printedTasks().stream().filter(task -> !task.contains("consumer.")).toList();
  }

  static List<String> serviceTasks() throws IOException {
    return printedTasks().stream().filter(task -> task.contains("consumer.")).toList();
  }

  private static List<String> printedTasks() throws IOException {
    List<String> texts = new ArrayList<>(Snippets.inJavadoc());
    MarkdownBlock.all("java").forEach(block -> texts.add(block.text()));
    String all = String.join("\n", texts);
    List<String> tasks = TASK.matcher(all).results().map(MatchResult::group).toList();
    assertEquals(all.split("whileLeader\\(", -1).length - 1, tasks.size(), tasks::toString);
    return tasks;
  }

  @ParameterizedTest
  @MethodSource("writingTasks")
  @DisplayName("A hand-over waits for a printed task's call, so the next leader does not repeat it")
  void sendsOnce(String task) throws Exception {
    Outbox outbox = new Outbox();
    try (ManualElection election = new ManualElection("a", GRACE)) {
      register(task, election, outbox);
      // The reply arrives only when the hand-over has begun to interrupt the tasks.
      CountDownLatch waiting = new CountDownLatch(1);
      election.whileLeaderOnce(leadership -> {
        try {
          waiting.countDown();
          new CountDownLatch(1).await();
        } finally {
          outbox.reply.countDown();
        }
      });
      election.grant();
      waiting.await();

      assertEquals(1, sendsAcrossHandOver(election, outbox));
      assertEquals(0, election.runsCutShort());
    }
  }

  @Test
  @DisplayName(
      "A hand-over interrupts the call of a task that only checks isValid(), and the next leader"
          + " repeats the call")
  void sendsTwiceWithoutJob() throws Exception {
    String task =
        """
        election.whileLeader(leadership -> {
          while (leadership.isValid()) {
            store.write(leadership.term(), "poll");
            Thread.sleep(1000);
          }
        });
        """;
    Outbox outbox = new Outbox();
    try (ManualElection election = new ManualElection("a", GRACE)) {
      register(task, election, outbox);
      election.grant();

      assertEquals(2, sendsAcrossHandOver(election, outbox));
    }
  }

  /** Hands over during the first call, and lets a second leadership continue the work. */
  private static int sendsAcrossHandOver(ManualElection election, Outbox outbox)
      throws InterruptedException {
    outbox.calling.await();
    election.handOver();
    outbox.reply.countDown();
    election.grant();
    outbox.continued.await();
    return outbox.sends.get();
  }

  @ParameterizedTest
  @MethodSource("serviceTasks")
  @DisplayName("A printed task stops its service after a failed start, so a retry leaks nothing")
  void stopsEachService(String task) throws Exception {
    assertEquals(0, pollersAfterRetryAndClose(task));
  }

  @Test
  @DisplayName(
      "If a task starts its service before try, a failed start leaves a poller on the former"
          + " leader")
  void leaksWithStartBeforeTry() throws Exception {
    String task =
        """
        election.whileLeader(leadership -> {
          consumer.start();
          try {
            new CountDownLatch(1).await();
          } finally {
            consumer.stop();
          }
        });
        """;

    assertEquals(1, pollersAfterRetryAndClose(task));
  }

  /** Uses a real member, because a {@code ManualElection} does not retry by itself. */
  private int pollersAfterRetryAndClose(String task) throws Exception {
    Poller poller = new Poller();
    try (InMemoryCluster cluster =
        InMemoryCluster.builder()
            .members(1)
            .each((id, member) -> member.taskGrace(GRACE))
            .start()) {
      Surroundings program = compile(task);
      program.election = cluster.members().iterator().next();
      program.consumer = poller;
      program.snippet();
      poller.started.await();
      program.election.close();
    }
    return poller.running.get();
  }

  private void register(String task, Election election, Outbox outbox) throws Exception {
    Surroundings program = compile(task);
    program.election = election;
    program.store = outbox;
    program.snippet();
  }

  private Surroundings compile(String task) throws Exception {
    URL[] classes = {Snippets.compile(folder, List.of(task)).toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(classes, getClass().getClassLoader())) {
      return loader
          .loadClass("snippets.Snippet0")
          .asSubclass(Surroundings.class)
          .getConstructor()
          .newInstance();
    }
  }

  /** Sends one message, and records it when the reply arrives. An interrupt ends that wait. */
  private static final class Outbox implements Surroundings.Store {
    final AtomicInteger sends = new AtomicInteger();
    final CountDownLatch calling = new CountDownLatch(1);
    final CountDownLatch reply = new CountDownLatch(1);

    /** Opens when a write of a later term than the first has ended. */
    final CountDownLatch continued = new CountDownLatch(1);

    private volatile boolean isRecorded;

    @Override
    public void write(String batch, long term) throws InterruptedException {
      if (!isRecorded) {
        sends.incrementAndGet();
        calling.countDown();
        reply.await();
        isRecorded = true;
      }
      if (term > 1) {
        continued.countDown();
      }
    }
  }

  /** A service whose first start fails after it has started a poller. */
  private static final class Poller implements Surroundings.Service {
    final AtomicInteger running = new AtomicInteger();
    final CountDownLatch started = new CountDownLatch(1);

    private volatile boolean isBrokerUp;

    @Override
    public void start() {
      running.incrementAndGet();
      if (!isBrokerUp) {
        isBrokerUp = true;
        throw new IllegalStateException("The broker is not up yet");
      }
      started.countDown();
    }

    @Override
    public void stop() {
      running.decrementAndGet();
    }
  }
}
