/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.testkit.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Formatting of messages for operators")
class OperatorMessagesTest {

  @Test
  @DisabledOnOs(OS.WINDOWS)
  @DisplayName(
      "A shell command suggested to the operator quotes paths and addresses that the shell would"
          + " otherwise split or expand")
  void quotesArguments() {
    Member self = Member.of("a", "[::1]:7400");
    String recover = OperatorMessages.recover(Path.of("my state/a;b"), List.of(self));
    assertTrue(recover.contains("--state 'my state/a;b' --members 'a=[::1]:7400' --"), recover);
    String join = OperatorMessages.joiner(self);
    assertTrue(join.contains("members add 'a=[::1]:7400' --member"), join);
  }

  @Test
  @DisplayName(
      "The message that lists the jobs delaying a hand-over replaces control characters and is"
          + " limited in length")
  void handOver() {
    assertEquals(
        "Handing over the leadership: waiting for a task to end.",
        OperatorMessages.handOver(List.of(Optional.empty())));
    assertEquals(
        "Handing over the leadership: waiting for jobs 'a??[2J', 'b' to finish.",
        OperatorMessages.handOver(
            List.of(
                Optional.of("a\n\u001b[2J"),
                Optional.empty(),
                Optional.of("b"),
                Optional.of("b"))));
    String many =
        OperatorMessages.handOver(
            IntStream.range(0, 50).mapToObj(job -> Optional.of(job + "x".repeat(9_000))).toList());
    assertTrue(many.length() < 600 && many.endsWith(" and others to finish."), many);
  }

  @ParameterizedTest
  @CsvSource({"LEADER, SUSPENDED, true", "CANDIDATE, SUSPENDED, false", "LEADER, RESIGNED, false"})
  @DisplayName("Only a leader that steps down for a jump of its clock warns of the clock")
  void clockJump(Role from, Cause cause, boolean warns) {
    Queue<String> lines = new ConcurrentLinkedQueue<>();
    MemberLog log = MemberLog.beforeStart("clock", "jumping");
    log.setWording(
        line -> {
          lines.add(line);
          return line;
        });

    OperatorMessages.write(
        log, new ElectionEvent.RoleChanged(1, from, Role.FOLLOWER, "its clock was set"), cause);
    MemberLog.flush(Await.TIMEOUT);

    assertEquals(
        warns,
        lines.stream()
            .anyMatch(line -> line.contains("its jobs and tasks, because its clock was set")));
  }
}
