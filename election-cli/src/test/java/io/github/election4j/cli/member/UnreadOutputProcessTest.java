/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.FullPipe;
import io.github.election4j.cli.testkit.FullPipe.Unread;
import io.github.election4j.cli.testkit.Processes;
import io.github.election4j.cli.testkit.StatusQuery;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("A member that runs on one processor and whose output is not read")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class UnreadOutputProcessTest {

  @TempDir private Path folder;
  private String address = "";

  @BeforeEach
  void chooseAddress() throws Exception {
    address = FreePorts.nextAddress();
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName(
      "A member whose output is blocked remains the leader, answers requests, and exits with status"
          + " 0 on SIGTERM")
  void leadsOn(Unread unread) throws Exception {
    try (ElectionImage election = start(unread, List.of("--json"))) {
      awaitLeader();
      for (int times = 0; times < 3; times++) {
        // A sole voter keeps its leadership no matter how busy the machine is.
        assertTrue(StatusQuery.leads(address));
      }
      assertSucceeds(operator("status"));
      assertSucceeds(operator("reset", "--id", "only"));
      awaitLeader();

      election.process().destroy();
      assertEquals(0, awaitStatus(election));
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName(
      "A member that cannot write to its state directory exits with status 1, even if its output is"
          + " blocked")
  void fails(Unread unread) throws Exception {
    try (ElectionImage election = start(unread, List.of())) {
      awaitLeader();
      // From now on the member cannot write to any file, as if its disk were full.
      Process limit =
          new ProcessBuilder("prlimit", "--fsize=0", "--pid=" + election.process().pid())
              .inheritIO()
              .start();
      assertEquals(0, limit.waitFor());
      operator("reset", "--id", "only");
      assertEquals(1, awaitStatus(election));
    }
  }

  @Test
  @DisplayName(
      "On SIGTERM, a member terminates the supervised program and exits, even if its output is"
          + " blocked")
  void endsItsProgram() throws Exception {
    Path note = folder.resolve("note");
    List<String> program =
        List.of("--", "sh", "-c", "echo $$ > \"$0\"; exec sleep 1000", note.toString());
    try (ElectionImage election = start(Unread.BOTH, program)) {
      Await.until("the program runs", () -> note.toFile().length() > 0);
      long pid = Long.parseLong(Files.readString(note).strip());
      election.process().destroy();
      assertEquals(0, awaitStatus(election));
      Processes.awaitEnd(pid);
    }
  }

  @Test
  @DisplayName(
      "A member that cannot start exits with status 2, even if nobody reads its standard error")
  void cannotStart() throws Exception {
    try (ElectionImage election = start(Unread.MESSAGES, List.of("--drift", "0.5"))) {
      assertEquals(2, awaitStatus(election));
    }
  }

  private ElectionImage start(Unread unread, List<String> more) throws Exception {
    String state = folder.resolve("state").toString();
    List<String> arguments =
        new ArrayList<>(
            List.of("run", "--id", "only", "--member", "only=" + address, "--state", state));
    arguments.addAll(ElectionImage.SLOW_TIMING);
    arguments.addAll(more);
    return ElectionImage.start(
        FullPipe.process(folder.resolve("pipe"), unread, ElectionImage.words(arguments)));
  }

  private void awaitLeader() {
    Await.until("it leads", () -> StatusQuery.leads(address));
  }

  private ElectionImage.Result operator(String... words) throws Exception {
    List<String> all = new ArrayList<>(Arrays.asList(words));
    all.addAll(List.of("--member", "only=" + address, "--timeout", "1m"));
    return ElectionImage.run(all.toArray(String[]::new));
  }

  private static void assertSucceeds(ElectionImage.Result result) {
    assertEquals(0, result.status(), result::toString);
  }

  private static int awaitStatus(ElectionImage election) throws Exception {
    assertTrue(
        election.process().waitFor(ElectionImage.TIMEOUT_SECONDS, TimeUnit.SECONDS),
        "the process goes on");
    return election.process().exitValue();
  }
}
