/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.Schedule;
import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.cli.testkit.StallProof;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An admin command whose hand-over takes long")
@Tag("thorough")
class LongHandOverTest {

  private static final List<String> FOUNDERS = List.of("a", "b", "c");

  /** Long enough for the command to reach the leader, even if the machine stalls. */
  private static final String SHORT_TIMEOUT = " --timeout 6s";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final CommandLine commandLine =
      new CommandLine(
          List.of(AdminSubcommand.resign(), AdminSubcommand.transfer(), new MembersSubcommand()),
          new Terminal(output, output),
          Map.of());
  private final Map<String, String> addresses = new TreeMap<>();
  private final Map<String, Election> running = new TreeMap<>();
  private final CountDownLatch jobMayEnd = new CountDownLatch(1);

  @TempDir private Path folder;
  private Election leader;

  /** Member {@code a} leads, {@code b} may succeed it, and {@code d} waits to be added. */
  @BeforeEach
  void startCluster() throws Exception {
    List.of("a", "b", "c", "d").forEach(id -> addresses.put(id, FreePorts.nextAddress()));
    for (String id : FOUNDERS) {
      ElectionBuilder founder = StallProof.member(id).eligible(!id.equals("c"));
      FOUNDERS.forEach(member -> founder.member(member, addresses.get(member)));
      start(id, founder);
    }
    start("d", StallProof.member("d").joining(addresses.get("d")).eligible(false));
    leader = running.get("a");
    awaitSettledLeader().transferTo("a", Await.TIMEOUT);
    assertEquals(leader, awaitSettledLeader());
  }

  /** Until the voters have confirmed a new leader's configuration, it may refuse a transfer. */
  private Election awaitSettledLeader() throws Exception {
    Await.until("one leads", () -> running.values().stream().anyMatch(Election::isLeader));
    Await.until(
        "all founders follow",
        () -> FOUNDERS.stream().allMatch(id -> running.get(id).health().ready()));
    Election found = running.values().stream().filter(Election::isLeader).findAny().orElseThrow();
    found.updateMembers(found.status().members(), Await.TIMEOUT);
    return found;
  }

  private void start(String id, ElectionBuilder builder) {
    running.put(id, builder.stateDirectory(folder.resolve(id)).start());
  }

  /** Starts a job that delays a hand-over until {@link #jobMayEnd}, or for 27 s. */
  private void startJob() throws InterruptedException {
    CountDownLatch started = new CountDownLatch(1);
    leader.schedule(
        "report",
        Schedule.fixedDelay(Duration.ofDays(1)),
        run -> {
          started.countDown();
          jobMayEnd.await();
        });
    started.await();
  }

  @AfterEach
  void closeAll() {
    jobMayEnd.countDown();
    Election.closeAll(List.copyOf(running.values()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"resign", "members remove a"})
  @DisplayName("By default, the command outwaits a job that delays the hand-over for 17 s")
  void defaultTimeout(String words) throws Exception {
    startJob();
    FutureTask<Integer> command = new FutureTask<>(() -> run(words));
    Thread.ofPlatform().start(command);

    Await.holdsFor(Duration.ofSeconds(17), "it waits", () -> !command.isDone(), this::output);
    jobMayEnd.countDown();

    assertEquals(0, command.get(), this::output);
  }

  @ParameterizedTest
  @CsvSource({
    "resign, admin: resign waits for a job",
    "transfer --to b, admin: transfer waits for a job",
    "members replace a NEW, members: hand-over waits for a job"
  })
  @DisplayName("After its timeout, the command says that the hand-over continues, and it does")
  void waitsForJob(String words, String entry) throws Exception {
    startJob();

    assertEquals(1, run(words.replace("NEW", "d=" + addresses.get("d")) + SHORT_TIMEOUT));

    // The members command prints its confirmed steps first.
    assertWording(entry, output().lines().toList().getLast());
    jobMayEnd.countDown();
    Await.until("b leads", running.get("b")::isLeader);
  }

  @Test
  @DisplayName("After its timeout, resign reports a leader that has found no successor")
  void noSuccessor() throws Exception {
    running.get("b").eligible(false);
    FutureTask<Integer> command = new FutureTask<>(() -> run("resign --json" + SHORT_TIMEOUT));
    Thread.ofPlatform().start(command);
    Await.until("a has resigned", () -> !leader.isLeader());
    leader.eligible(false);

    assertEquals(1, command.get());
    assertWording("admin: no successor in time", output());
  }

  private int run(String words) {
    List<String> all = new ArrayList<>(List.of(words.split(" ", -1)));
    all.addAll(List.of("--member", "a=" + addresses.get("a")));
    return Commands.run(commandLine, all);
  }

  /** Returns the output and the messages, with wrapped lines joined. */
  private String output() {
    return output.toString(StandardCharsets.UTF_8).replaceAll("\\n  +", " ");
  }
}
