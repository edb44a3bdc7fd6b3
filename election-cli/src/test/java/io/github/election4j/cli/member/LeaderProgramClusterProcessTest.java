/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.cli.cluster.LeaderHistory.Tenure;
import io.github.election4j.cli.cluster.LocalCluster;
import io.github.election4j.cli.event.EventLine;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.Processes;
import io.github.election4j.cli.testkit.StallProof;
import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A supervised program in a cluster of three members")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class LeaderProgramClusterProcessTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(ElectionImage.TIMEOUT_SECONDS);

  /**
   * The polling interval. The test must poll, because it is not notified when a program appends a
   * line to the notes file.
   */
  private static final Duration GLANCE = Duration.ofMillis(20);

  @TempDir private Path folder;
  private final List<EventLine> events = new ArrayList<>();
  private final Map<String, Process> processes = new HashMap<>();
  private LocalCluster cluster;

  /** One run of the supervised program. Each run records these values in the notes file. */
  private record Note(String id, long term, long pid) {}

  @BeforeEach
  void startCluster() throws Exception {
    cluster = new LocalCluster(3, 1, this::launcher, events::add);
    for (Member member : cluster.members()) {
      start(member.id());
    }
  }

  private void start(String id) throws IOException {
    processes.put(id, cluster.start(id));
  }

  private List<String> launcher(List<String> arguments) {
    List<String> words = ElectionImage.words(arguments);
    words.addAll(StallProof.OPTIONS);
    // Like a job of an interactive shell, each member leads its own process group.
    words.addFirst("setsid");
    String script =
        "echo $ELECTION_ID $ELECTION_TERM $$ >> %s; while echo $ELECTION_ID >> %s; do sleep 0.05; done"
            .formatted(notebook(), work());
    words.addAll(List.of("--", "sh", "-c", script));
    return words;
  }

  @AfterEach
  void end() {
    cluster.close();
    notes().forEach(note -> Processes.awaitEnd(note.pid()));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The supervised program runs only on the leader, and moves to the new leader after election"
          + " transfer or election resign")
  void movesWithTheLeadership() throws Exception {
    Note first = awaitProgram(cluster.running(), 0);
    String other = others(first.id()).iterator().next();

    operator("transfer", "--to", other);
    Note second = awaitProgramOf(other, first.term());
    assertTrue(!Processes.isRunning(first.pid()), "two programs at once");

    ElectionImage.Result result = operator("resign", "--json");
    assertTrue(result.output().get(0).contains("\"outcome\":\"done\""), result.output()::toString);
    Note third = awaitProgram(cluster.running(), second.term());
    assertTrue(!Processes.isRunning(first.pid()), "two programs at once");
    assertTrue(third.pid() != second.pid());
    assertTrue(!Processes.isRunning(second.pid()), "two programs at once");
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The supervised program is terminated when the leader's process is killed, or is paused for"
          + " longer than its lease")
  void endsWithItsMember() throws Exception {
    Note killed = awaitProgram(cluster.running(), 0);
    cluster.kill(killed.id());
    Processes.awaitEnd(killed.pid());
    awaitProgram(others(killed.id()), killed.term());

    start(killed.id());
    Note stopped = awaitProgram(cluster.running(), killed.term());
    long pid = processes.get(stopped.id()).pid();
    ElectionImage.signal("STOP", pid);
    try {
      Processes.awaitEnd(stopped.pid());
      awaitProgram(others(stopped.id()), stopped.term());
    } finally {
      ElectionImage.signal("CONT", pid);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"KILL", "STOP"})
  @Tag("thorough")
  @DisplayName(
      "After the leader's whole process group is killed or paused, only the next leader's program"
          + " writes")
  void endsWithItsProcessGroup(String signal) throws Exception {
    Note old = awaitProgram(cluster.running(), 0);
    awaitOnlyWriter(old.id());
    Process member = cluster.release(old.id());
    try {
      ElectionImage.signal(signal, -member.pid());
      awaitOnlyWriter(awaitProgram(cluster.running(), old.term()).id());
    } finally {
      member.destroyForcibly();
    }
  }

  /** Waits until the program of the member {@code id} has written 20 lines in a row. */
  private void awaitOnlyWriter(String id) {
    Supplier<List<String>> latest = () -> lines(work()).reversed().stream().limit(20).toList();
    Await.until(
        "only the program of " + id + " writes",
        () -> latest.get().equals(Collections.nCopies(20, id)),
        latest);
  }

  private Set<String> others(String id) {
    Set<String> others = new TreeSet<>(cluster.running());
    others.remove(id);
    return others;
  }

  /**
   * Waits until {@code members} agree on a leader with a term above {@code after}, and that
   * leader's program has recorded its start.
   */
  private Note awaitProgram(Set<String> members, long after) throws Exception {
    return awaitProgram(members, tenure -> tenure.term() > after);
  }

  /**
   * Waits until the program of the member {@code leader} has recorded that it started. On a busy
   * machine, another member may lead before the transfer takes effect.
   */
  private Note awaitProgramOf(String leader, long after) throws Exception {
    return awaitProgram(
        cluster.running(), tenure -> tenure.leader().equals(leader) && tenure.term() > after);
  }

  /**
   * Waits until the current leader's program has recorded that it started. On a busy machine, an
   * earlier leader may lose the lease before that leader's program has recorded anything.
   */
  private Note awaitProgram(Set<String> members, Predicate<Tenure> wanted) throws Exception {
    long start = System.nanoTime();
    while (!cluster.takeUntil(() -> programOfLeader(members, wanted).isPresent(), GLANCE)) {
      assertTrue(
          System.nanoTime() - start < TIMEOUT.toNanos(),
          () -> "no leader's program has run: " + notes() + ", " + events);
    }
    return programOfLeader(members, wanted).orElseThrow();
  }

  private Optional<Note> programOfLeader(Set<String> members, Predicate<Tenure> wanted) {
    Optional<Tenure> tenure = cluster.history(LocalCluster.GROUP).leaderOf(members).filter(wanted);
    return notes().stream()
        .filter(note -> tenure.filter(its -> isOf(its, note)).isPresent())
        .findFirst();
  }

  private static boolean isOf(Tenure tenure, Note note) {
    return note.id().equals(tenure.leader()) && note.term() == tenure.term();
  }

  private ElectionImage.Result operator(String... words) throws Exception {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--group", LocalCluster.GROUP, "--timeout", "30s"));
    for (Member member : cluster.members()) {
      all.addAll(List.of("--member", member.id() + "=" + member.address()));
    }
    ElectionImage.Result result = ElectionImage.run(all.toArray(String[]::new));
    assertEquals(0, result.status(), result::toString);
    return result;
  }

  private Path notebook() {
    return folder.resolve("notes");
  }

  private Path work() {
    return folder.resolve("work");
  }

  private List<Note> notes() {
    return lines(notebook()).stream().map(LeaderProgramClusterProcessTest::note).toList();
  }

  private static List<String> lines(Path file) {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static Note note(String line) {
    String[] words = line.split(" ", -1);
    return new Note(words[0], Long.parseLong(words[1]), Long.parseLong(words[2]));
  }
}
