/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.cli.console.Table;
import io.github.election4j.cli.console.Values;
import io.github.election4j.wire.ControlReply.PeersReply;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.MemberRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The condition of {@code status --all} in one group: there is a leader, and every voter of its
 * configuration follows it with a vote that counts.
 */
final class VoterCheck {

  private VoterCheck() {}

  /**
   * A sentence for each thing that is missing; empty if the condition holds. The sentences omit
   * terms, so that those of many groups can be merged.
   */
  static List<String> missing(ClusterReport report) {
    List<String> missing = new ArrayList<>();
    Optional<StatusReply> leader = report.leader().map(ClusterReport.Claim::claim);
    if (leader.isEmpty()) {
      missing.add("no leader confirmed by a majority");
    }
    for (MemberAnswer answer : report.answers()) {
      String id = answer.member().id();
      Optional<String> fault;
      if (answer.status().filter(own -> own.configuration().members().isEmpty()).isPresent()) {
        fault =
            Optional.of(
                answer.replica()
                    ? "is still joining"
                    : "is still joining; add it with election members add");
      } else if (leader.isEmpty()) {
        fault = ownFault(answer);
      } else if (leader.get().configuration().isVoter(id)) {
        fault = ownFault(answer).or(() -> faultAsFollower(answer, leader.get(), report));
      } else {
        fault = Optional.empty();
      }
      fault.ifPresent(text -> missing.add("'%s' %s".formatted(id, text)));
    }
    String remedy = report.isOfReplicas() ? "repeat the command" : "add it with --member";
    leader.stream()
        .flatMap(status -> status.configuration().voters().stream().sorted())
        .filter(id -> answerOf(id, report).isEmpty())
        .forEach(id -> missing.add("'%s' was not checked; %s".formatted(id, remedy)));
    return missing;
  }

  /** The last lines of the output. */
  static String verdict(List<String> missing) {
    return missing.isEmpty()
        ? "Every voter is reachable, and its vote counts"
        : missing.stream()
            .map(line -> Table.fit("- " + line, 2))
            .collect(Collectors.joining("\n", "Do not stop a member now:\n", ""));
  }

  private static Optional<String> ownFault(MemberAnswer answer) {
    if (answer.hasLostVote()) {
      return Optional.of(MemberAnswer.LOST_VOTE);
    }
    return answer
        .silence()
        .map(
            why ->
                why.isOfOtherGroup()
                    ? "does not run the group"
                    : "is unreachable: " + why.reason());
  }

  private static Optional<String> faultAsFollower(
      MemberAnswer answer, StatusReply leader, ClusterReport report) {
    StatusReply own = answer.status().orElseThrow();
    String id = own.sender().id();
    String leaderId = leader.sender().id();
    if (id.equals(leaderId)) {
      return Optional.empty();
    }
    Optional<String> trouble = answerOf(leaderId, report).flatMap(told -> told.troubleWith(id));
    if (trouble.isPresent()) {
      return Optional.of("is not counted by the leader: " + trouble.get());
    }
    if (own.role() != MemberRole.FOLLOWER) {
      return Optional.of("is %s; expected follower".formatted(Values.word(own.role())));
    }
    if (own.term() != leader.term() || !own.leader().equals(Optional.of(leaderId))) {
      return Optional.of("does not follow the leader");
    }
    if (!own.configuration().id().equals(leader.configuration().id())) {
      return Optional.of("has a different configuration from the leader: a change is in progress");
    }
    return answer
        .peers()
        .flatMap(PeersReply::diagnosis)
        .map(unheard -> "receives no heartbeats from the leader");
  }

  private static Optional<MemberAnswer> answerOf(String id, ClusterReport report) {
    return report.answers().stream().filter(answer -> answer.member().id().equals(id)).findFirst();
  }
}
