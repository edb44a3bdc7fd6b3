/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.election4j.cli.process.ControlGroup;
import io.github.election4j.cli.process.ProgramProcesses;
import io.github.election4j.cli.supervision.SupervisorMessage.Kind;
import io.github.election4j.cli.testkit.Processes;
import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The supervision of a program")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs sh, setsid and /proc")
class SupervisionTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path folder;
  private final BlockingQueue<SupervisorMessage> reports = new LinkedBlockingQueue<>();
  private Supervision supervision;

  private void supervise(Duration grace, String script) {
    supervise(grace, List.of("sh", "-c", script));
  }

  private void supervise(Duration grace, List<String> program) {
    Map<String, String> environment = Map.of("FOLDER", folder.toString());
    supervision =
        new Supervision(new Supervision.Plan(program, environment, grace, false), reports::add);
  }

  @AfterEach
  void end() {
    if (supervision == null) {
      // An assumption has aborted the test before it called supervise().
      return;
    }
    endMember();
  }

  private void endMember() {
    supervision.on(SupervisorMessage.of(Kind.MEMBER_GONE));
    assertTimeoutPreemptively(TIMEOUT, supervision::awaitEnd, "it goes on without a member");
  }

  @Test
  @DisplayName(
      "The supervisor passes the member id, the group and the term to the program, and reports"
          + " the program's exit status")
  void passesOn() throws Exception {
    supervise(
        TIMEOUT, "echo $ELECTION_ID $ELECTION_GROUP $ELECTION_TERM > $FOLDER/out; cat; exit 9");
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), "a"));
    started();
    assertEquals(
        new SupervisorMessage(Kind.ENDED_BY_ITSELF, "g", 7, 9, Supervision.ITSELF), next());
    assertEquals("a g 7\n", Files.readString(folder.resolve("out")));
  }

  @Test
  @DisplayName(
      "The supervisor ignores a RUN message while the program is running, and accepts a new RUN"
          + " message after the program has ended")
  void runsAgain() throws Exception {
    supervise(TIMEOUT, "exec sleep 1000");
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    instruct(new SupervisorMessage(Kind.RUN, "g", 8, inAnHour(), ""));
    assertEquals(7, next().term());
    instruct(new SupervisorMessage(Kind.END, "g", 0, 0, ""));
    assertEquals(new SupervisorMessage(Kind.ENDED, "g", 7, 143, Supervision.LOSS), next());
    instruct(new SupervisorMessage(Kind.RUN, "g", 9, inAnHour(), ""));
    assertEquals(9, started().term());
  }

  @Test
  @DisplayName(
      "The supervisor terminates the program and its child processes, and reports ENDED only after"
          + " all of them have exited")
  void endsTheTree() throws Exception {
    supervise(TIMEOUT, "sleep 1000 & echo $! > $FOLDER/below; echo > $FOLDER/ready; wait");
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    long pid = started().number();
    awaitReady();
    instruct(new SupervisorMessage(Kind.END, "g", 0, 0, ""));
    assertEquals(new SupervisorMessage(Kind.ENDED, "g", 7, 143, Supervision.LOSS), next());
    assertTrue(!Processes.isRunning(pid) && !Processes.isRunning(below()));
  }

  @Test
  @DisplayName(
      "The supervisor terminates a child process of the program even if the child has left the"
          + " program's process tree and session")
  void endsWhatHasLeft() throws Exception {
    supervise(
        TIMEOUT,
        "sh -c 'setsid sleep 1000 & echo $! > $FOLDER/below'; echo > $FOLDER/ready; wait;"
            + " exec sleep 1000");
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    started();
    awaitReady();
    instruct(new SupervisorMessage(Kind.END, "g", 0, 0, ""));
    assertEquals(new SupervisorMessage(Kind.ENDED, "g", 7, 143, Supervision.LOSS), next());
    assertTrue(!Processes.isRunning(below()));
  }

  @Test
  @DisplayName(
      "With a cgroup, the supervisor terminates a detached child process even if the child has"
          + " closed its inherited file descriptor")
  void endsWhatHasLeftEverything() throws Exception {
    Optional<ControlGroup> controlGroup = ControlGroup.make();
    controlGroup.ifPresent(ControlGroup::delete);
    assumeTrue(controlGroup.isPresent(), "no control group can be made here");
    supervise(
        TIMEOUT,
        "sh -c '(exec 9<&-; exec setsid sleep 1000) & echo $! > $FOLDER/below';"
            + " echo > $FOLDER/ready; exec sleep 1000");
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    started();
    awaitReady();
    instruct(new SupervisorMessage(Kind.END, "g", 0, 0, ""));
    assertEquals(new SupervisorMessage(Kind.ENDED, "g", 7, 143, Supervision.LOSS), next());
    assertTrue(!Processes.isRunning(below()));
  }

  @Test
  @DisplayName(
      "When the program exits on its own, the supervisor terminates the remaining child processes"
          + " and reports the program's exit status")
  void endsWhatIsLeftBehind() throws Exception {
    supervise(TIMEOUT, "sleep 1000 & echo $! > $FOLDER/below; exit 9");
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    started();
    assertEquals(
        new SupervisorMessage(Kind.ENDED_BY_ITSELF, "g", 7, 9, Supervision.ITSELF), next());
    assertTrue(!Processes.isRunning(below()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"exec %s", "%s; :", "(%s &); exec sleep 1000"})
  @DisplayName(
      "A command that a SIGTERM handler starts can finish, whether the handler belongs to the"
          + " program, to its child or to an orphan")
  void letsCleanUpFinish(String program) throws Exception {
    Files.writeString(
        folder.resolve("worker"),
        """
        trap 'sleep 0.5 && echo cleaned >> $FOLDER/out; exit' TERM
        : > $FOLDER/out
        echo > $FOLDER/ready
        while :; do sleep 0.1; done
        """);
    supervise(TIMEOUT, program.formatted("sh $FOLDER/worker"));
    startAndEnd();
    assertEquals("cleaned\n", Files.readString(folder.resolve("out")));
  }

  @Test
  @DisplayName(
      "A process that a SIGTERM handler leaves behind is terminated without waiting for the grace"
          + " period")
  void endsWhatCleanUpLeaves() throws Exception {
    supervise(
        Duration.ofHours(1),
        "trap 'trap - TERM; sleep 1000 & echo $! > $FOLDER/below; sleep 0.2; exit' TERM;"
            + " echo > $FOLDER/ready; while :; do sleep 0.1; done");
    startAndEnd();
    assertTrue(!Processes.isRunning(below()));
  }

  private void startAndEnd() throws InterruptedException {
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    started();
    awaitReady();
    instruct(new SupervisorMessage(Kind.END, "g", 0, 0, ""));
    assertEquals(Kind.ENDED, next().kind());
  }

  private long below() throws IOException {
    return Long.parseLong(Files.readString(folder.resolve("below")).strip());
  }

  @Test
  @DisplayName("If a program ignores SIGTERM, the supervisor kills it after the grace period")
  void usesForce() throws Exception {
    supervise(
        Duration.ofMillis(100), "trap '' TERM; echo > $FOLDER/ready; while :; do sleep 1; done");
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    long pid = started().number();
    awaitReady();
    long start = System.nanoTime();
    instruct(new SupervisorMessage(Kind.END, "g", 0, 0, ""));
    SupervisorMessage report = next();
    if (report.kind() == Kind.STUCK) {
      // If the machine has stalled, the supervisor reports STUCK before ENDED.
      assertTrue(System.nanoTime() - start >= ProgramProcesses.KILL_TIMEOUT.toNanos());
      report = next();
    }
    assertEquals(new SupervisorMessage(Kind.ENDED, "g", 7, 137, Supervision.LOSS), report);
    assertTrue(!Processes.isRunning(pid));
  }

  @Test
  @DisplayName(
      "The supervisor terminates the program when the member does not renew the lease in time")
  void lease() throws Exception {
    supervise(TIMEOUT, "echo > $FOLDER/ready; exec sleep 1000");
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    started();
    // Wait until the program runs. If the lease expired earlier, the supervisor would cancel the
    // start instead of terminating the program.
    awaitReady();
    instruct(new SupervisorMessage(Kind.RENEW, "g", 0, System.nanoTime(), ""));
    assertEquals(new SupervisorMessage(Kind.ENDED, "g", 7, 143, Supervision.LEASE), next());
  }

  @Test
  @DisplayName(
      "The supervisor reports TOO_LATE and does not start the program if the lease has expired"
          + " before the RUN message is read")
  void lateInstruction() throws Exception {
    supervise(TIMEOUT, "echo $ELECTION_TERM >> $FOLDER/out");
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, System.nanoTime(), ""));
    assertEquals(new SupervisorMessage(Kind.TOO_LATE, "g", 7, 0, ""), next());
    instruct(new SupervisorMessage(Kind.RUN, "g", 8, inAnHour(), ""));
    started();
    assertEquals(Kind.ENDED_BY_ITSELF, next().kind());
    assertEquals("8\n", Files.readString(folder.resolve("out")));
  }

  @Test
  @DisplayName(
      "The supervisor does not execute the program if the lease expires while the program's process"
          + " is being created")
  void leaseEndsDuringStart() throws Exception {
    Path out = folder.resolve("out");
    supervision =
        new Supervision(
            new Supervision.Plan(List.of("touch", out.toString()), Map.of(), TIMEOUT, false),
            report -> {
              instruct(new SupervisorMessage(Kind.RENEW, "g", 7, System.nanoTime(), ""));
              reports.add(report);
            });
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    started();
    assertEquals(new SupervisorMessage(Kind.ENDED, "g", 7, 137, Supervision.LEASE), next());
    assertTrue(Files.notExists(out));
  }

  @Test
  @DisplayName(
      "When the member's process has exited, the supervisor terminates the program and then stops")
  void memberGone() throws Exception {
    supervise(TIMEOUT, "echo > $FOLDER/ready; exec sleep 1000");
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    started();
    awaitReady();
    supervision.on(SupervisorMessage.of(Kind.MEMBER_GONE));
    assertEquals(new SupervisorMessage(Kind.ENDED, "g", 7, 143, Supervision.MEMBER), next());
    assertTimeoutPreemptively(TIMEOUT, supervision::awaitEnd);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "When the member's process has exited, the program gets 5 s, despite a longer lease and"
          + " grace period")
  void memberGoneEndsLease() throws Exception {
    startWithCleanUp("sleep 2; touch $FOLDER/early; sleep 7; touch $FOLDER/late");

    endMember();

    assertTrue(Files.exists(folder.resolve("early")));
    assertTrue(Files.notExists(folder.resolve("late")));
  }

  @Test
  @Tag("thorough")
  @DisplayName("The exit of the member's process does not extend a lease that has already ended")
  void memberGoneAfterLease() throws Exception {
    startWithCleanUp("sleep 4; touch $FOLDER/late");
    long aMinuteAgo = System.nanoTime() - TimeUnit.MINUTES.toNanos(1);
    instruct(new SupervisorMessage(Kind.RENEW, "g", 0, aMinuteAgo, ""));

    endMember();

    assertTrue(Files.notExists(folder.resolve("late")));
  }

  /** Starts a program that runs {@code cleanUp} when it gets SIGTERM. */
  private void startWithCleanUp(String cleanUp) throws InterruptedException {
    supervise(
        TIMEOUT,
        "trap '%s; exit' TERM; echo > $FOLDER/ready; while :; do sleep 0.1; done"
            .formatted(cleanUp));
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    started();
    awaitReady();
  }

  @Test
  @DisplayName(
      "On a signal, the supervisor terminates the program, and stops once the member's"
          + " process has exited")
  void signal() throws Exception {
    supervise(TIMEOUT, "exec sleep 1000");
    instruct(new SupervisorMessage(Kind.RUN, "g", 7, inAnHour(), ""));
    started();
    supervision.on(SupervisorMessage.of(Kind.SIGNALLED));
    assertEquals(new SupervisorMessage(Kind.ENDED, "g", 7, 143, Supervision.SIGNAL), next());
    supervision.on(SupervisorMessage.of(Kind.MEMBER_GONE));
    assertTimeoutPreemptively(TIMEOUT, supervision::awaitEnd);
  }

  private static long inAnHour() {
    return System.nanoTime() + TimeUnit.HOURS.toNanos(1);
  }

  private void instruct(SupervisorMessage instruction) {
    supervision.on(instruction);
  }

  private SupervisorMessage started() throws InterruptedException {
    SupervisorMessage report = next();
    assertEquals(Kind.STARTED, report.kind());
    return report;
  }

  private SupervisorMessage next() throws InterruptedException {
    SupervisorMessage report = reports.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    assertNotNull(report, "no report came");
    return report;
  }

  private void awaitReady() {
    Await.until("the program is ready", () -> Files.exists(folder.resolve("ready")));
  }
}
