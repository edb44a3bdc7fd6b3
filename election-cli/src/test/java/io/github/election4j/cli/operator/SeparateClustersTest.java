/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Member;
import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("election status with more than one leader")
class SeparateClustersTest {

  private static final String REASON = "Separate clusters";

  private final List<Election> elections = new ArrayList<>();
  private final List<String> memberOptions = new ArrayList<>();

  @AfterEach
  void closeAll() {
    Election.closeAll(elections);
  }

  @Test
  @DisplayName(
      "Members that each list only themselves are reported as separate clusters in every format,"
          + " and only --all fails")
  void membersThatBeganAlone() {
    for (String id : List.of("a", "b", "c")) {
      String address = FreePorts.nextAddress();
      memberOptions.add("--member=" + id + "=" + address);
      for (String group : List.of("one", "two")) {
        elections.add(
            Election.builder(id)
                .group(group)
                .member(id, address)
                .transport("socket")
                .timing(Timing.LOCAL)
                .rehearse(false)
                .volatileVotes()
                .start());
      }
    }
    Await.until("all lead", () -> elections.stream().allMatch(Election::isLeader));

    for (String groups : List.of("--group=one", "--group=one --group=two")) {
      assertContains(REASON, status(0, groups));
      assertContains(REASON, status(1, groups + " --all"));
      assertContains("\"cautions\":[\"" + REASON, status(0, groups + " --json"));
      assertContains("\"missing\":[\"" + REASON, status(1, groups + " --all --json"));
    }
    assertFalse(status(1, "--group=one --all").contains("members add"));
  }

  @Test
  @DisplayName("Leaders of different terms are separate clusters if both are confirmed twice")
  void differentTerms() throws Exception {
    MemberAnswer a = Answers.soleLeader("a", 4);
    MemberAnswer b = Answers.soleLeader("b", 5);

    assertWording("status: separate clusters", survey(List.of(a, a), List.of(b, b)).conclusion());
  }

  @ParameterizedTest
  @CsvSource({"1099511627777, true", "1099511627775, false"})
  @DisplayName("A recovery is named as the cause only if the leaders' terms are of different eras")
  void differentEras(long term, boolean isRecovered) throws Exception {
    MemberAnswer a = Answers.soleLeader("a", 4);
    MemberAnswer b = Answers.soleLeader("b", term);

    String conclusion = survey(List.of(a, a), List.of(b, b)).conclusion();

    assertEquals(isRecovered, conclusion.contains("after election recover"), conclusion);
    assertEquals(!isRecovered, conclusion.contains("different lists"), conclusion);
  }

  @Test
  @DisplayName("A hand-over to a new sole voter during the query is not a second cluster")
  void handOverWithChangeOfVoters() throws Exception {
    MemberAnswer successor = Answers.soleLeader("b", 5);
    for (MemberAnswer afterwards :
        List.of(
            Answers.follower("a", 5, "b"), Answers.unreachable("a"), Answers.soleLeader("a", 6))) {
      ClusterReport report =
          survey(List.of(Answers.soleLeader("a", 4), afterwards), List.of(successor, successor));

      assertFalse(report.toText().contains(REASON), report::toText);
      assertEquals(5, report.leader().orElseThrow().claim().term());
    }
  }

  @Test
  @DisplayName("A failover during the query is not a second cluster, and needs no second query")
  void failover() throws Exception {
    ClusterReport report = survey(List.of(Answers.leader("a", 4)), List.of(Answers.leader("b", 5)));

    assertFalse(report.toText().contains(REASON), report::toText);
    assertEquals(5, report.leader().orElseThrow().claim().term());
  }

  /** Members "a" and "b" give their answers in turn. Member "c" follows "b" in term 5. */
  private static ClusterReport survey(List<MemberAnswer> ofA, List<MemberAnswer> ofB)
      throws InterruptedException {
    Map<String, Iterator<MemberAnswer>> answers =
        Map.of(
            "a",
            ofA.iterator(),
            "b",
            ofB.iterator(),
            "c",
            List.of(Answers.follower("c", 5, "b")).iterator());
    List<Member> given = List.of(ofA.getFirst().member(), ofB.getFirst().member());
    Connections unused = new Connections(Optional.empty(), Optional.empty());
    try (Client client = new Client(given, Optional.empty(), "g", unused, Await.TIMEOUT)) {
      return ClusterReport.survey(client, (member, to) -> answers.get(member.id()).next());
    }
  }

  private String status(int expectedStatus, String options) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Terminal terminal = new Terminal(output, new ByteArrayOutputStream());
    List<String> words = new ArrayList<>(List.of(("status " + options).split(" ")));
    words.addAll(memberOptions);
    int status =
        Commands.runPatiently(
            new CommandLine(List.of(new StatusSubcommand()), terminal, Map.of()), words);
    String text = output.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
    assertEquals(expectedStatus, status, text);
    return text;
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
