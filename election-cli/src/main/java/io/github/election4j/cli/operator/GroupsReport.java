/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.Member;
import io.github.election4j.cli.console.Json;
import io.github.election4j.cli.console.Table;
import io.github.election4j.cli.operator.ClusterReport.Query;
import io.github.election4j.wire.ControlReply.StatusReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A status report for many groups. For each member, the report counts the groups in which the
 * member is the leader, is a follower, has no known leader or does not reply. The report also lists
 * the groups that have problems.
 */
final class GroupsReport {

  private static final int MAX_NAMES = 5;

  private record Leader(String id, long term) {}

  /**
   * The summary of one group. The full replies are not kept, because with 10,000 groups they would
   * fill the heap.
   */
  private record Group(
      Optional<Leader> leader, Map<Member, Column> columns, Messages own, Messages ofMany) {}

  /** The messages of one group. Those for one group and for many differ only in their commands. */
  private record Messages(
      List<String> missing,
      List<String> cautions,
      List<String> reservations,
      List<String> memberCautions) {}

  private enum Column {
    LEADS,
    FOLLOWS,
    NO_LEADER,
    NO_ANSWER;

    static Column of(MemberAnswer answer) {
      return answer
          .status()
          .map(
              status -> status.active() ? LEADS : status.leader().isPresent() ? FOLLOWS : NO_LEADER)
          .orElse(NO_ANSWER);
    }
  }

  private final Map<String, Group> groups;
  private final boolean all;
  private final boolean replicas;

  /**
   * The members by id: first the members given by the operator, then the members found in replies.
   */
  private final Map<String, Member> members = new LinkedHashMap<>();

  private GroupsReport(Map<String, Group> groups, boolean all, boolean replicas) {
    this.replicas = replicas;
    this.groups = groups;
    this.all = all;
    groups.values().stream()
        .flatMap(group -> group.columns().keySet().stream())
        .forEach(member -> members.putIfAbsent(member.id(), member));
  }

  /**
   * Queries all groups, and blocks until the queries have finished. If {@code all} is true, also
   * applies the {@link VoterCheck} to each group.
   */
  static GroupsReport query(Client client, List<String> groups, boolean all)
      throws InterruptedException {
    Query each = all ? MemberAnswer::queryWithPeers : MemberAnswer::query;
    Query query = each.skippingUnreachable();
    return new GroupsReport(
        client.inEach(
            groups, group -> summarize(ClusterReport.survey(group, query), client.members(), all)),
        all,
        client.replicas().isPresent());
  }

  private static Group summarize(ClusterReport report, List<Member> given, boolean all) {
    Map<Member, Column> columns = new LinkedHashMap<>();
    report.answers().forEach(answer -> columns.put(answer.member(), Column.of(answer)));
    Optional<StatusReply> leader = report.leader().map(ClusterReport.Claim::claim);
    return new Group(
        leader.map(claim -> new Leader(claim.sender().id(), claim.term())),
        columns,
        messages(report, given, all),
        messages(report.forManyGroups(), given, all));
  }

  private static Messages messages(ClusterReport report, List<Member> given, boolean all) {
    return new Messages(
        all ? VoterCheck.missing(report, given) : List.of(),
        all ? VoterCheck.cautions(report) : report.splitBrain().stream().toList(),
        VoterCheck.reservations(report),
        report.memberCautions());
  }

  boolean isHealthy() {
    return groups.values().stream()
        .allMatch(group -> group.leader().isPresent() && group.own().missing().isEmpty());
  }

  private long count(Member member, Column column) {
    return groups.values().stream()
        .flatMap(group -> group.columns().entrySet().stream())
        .filter(cell -> cell.getValue() == column && cell.getKey().id().equals(member.id()))
        .count();
  }

  String toText() {
    Table table = new Table().row("ID", "ADDRESS", "LEADS", "FOLLOWS", "NO LEADER", "NO ANSWER");
    for (Member member : members.values()) {
      table.row(
          member.id(),
          member.address(),
          count(member, Column.LEADS),
          count(member, Column.FOLLOWS),
          count(member, Column.NO_LEADER),
          count(member, Column.NO_ANSWER));
    }
    String text = table + "\n" + Table.fit(conclusion()) + "\n";
    text += VoterCheck.cautionLines(merged(Messages::memberCautions));
    return all
        ? text
            + VoterCheck.verdict(
                merged(Messages::missing),
                merged(Messages::cautions),
                merged(Messages::reservations))
        : (text + VoterCheck.cautionLines(merged(Messages::cautions))).stripTrailing();
  }

  private String conclusion() {
    List<String> without =
        groups.entrySet().stream()
            .filter(group -> group.getValue().leader().isEmpty())
            .map(Map.Entry::getKey)
            .toList();
    if (without.isEmpty()) {
      return "A majority agrees on a leader in each of %d groups".formatted(groups.size());
    }
    List<String> withoutAddress =
        members.values().stream()
            .filter(member -> member.address().isEmpty())
            .map(Member::id)
            .toList();
    return withoutAddress.isEmpty() || replicas
        ? "%d of %d groups have no leader confirmed by a majority: %s"
            .formatted(without.size(), groups.size(), firstOf(without))
        : "Cannot confirm the leaders of %d of %d groups: the addresses of %s are unknown, because members hide addresses from other machines; add them with --member"
            .formatted(without.size(), groups.size(), firstOf(withoutAddress));
  }

  /**
   * Returns one line per distinct message, prefixed with the affected groups. A line that only one
   * group has advises a command for that group.
   */
  private List<String> merged(Function<Messages, List<String>> kind) {
    Map<String, List<String>> groupsBySentence = new LinkedHashMap<>();
    Map<String, String> shown = new HashMap<>();
    groups.forEach((name, group) -> {
      List<String> ofMany = kind.apply(group.ofMany());
      for (int i = 0; i < ofMany.size(); i++) {
        String sentence = ofMany.get(i);
        groupsBySentence.computeIfAbsent(sentence, _ -> new ArrayList<>()).add(name);
        shown.merge(sentence, kind.apply(group.own()).get(i), (one, other) -> sentence);
      }
    });
    List<String> lines = new ArrayList<>();
    groupsBySentence.forEach(
        (sentence, names) -> lines.add(where(names, groups.size()) + ": " + shown.get(sentence)));
    return lines;
  }

  /** Returns a string such as "in 2 of 50 groups (shard-1, shard-7)". */
  static String where(List<String> names, int total) {
    return "in %d of %d groups (%s)".formatted(names.size(), total, firstOf(names));
  }

  private static String firstOf(List<String> names) {
    return String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())))
        + (names.size() > MAX_NAMES ? ", ..." : "");
  }

  String toJson() {
    List<Json> leaders = new ArrayList<>();
    groups.forEach((name, group) -> leaders.add(json(name, group)));
    return new Json()
        .put("members", members.values().stream().map(this::json).toList(), "groups", leaders)
        .toString();
  }

  private Json json(String name, Group group) {
    Json json = new Json().put("group", name).put("leader", group.leader().map(Leader::id));
    group.leader().ifPresent(leader -> json.put("term", leader.term()));
    Messages own = group.own();
    return all
        ? VoterCheck.addCautions(
            json.put("missing", own.missing()), own.memberCautions(), own.cautions())
        : VoterCheck.addCautions(json, List.of(), own.cautions());
  }

  private Json json(Member member) {
    return new Json()
        .put("id", member.id(), "address", member.address(), "leads", count(member, Column.LEADS))
        .put("follows", count(member, Column.FOLLOWS))
        .put("knowsNoLeader", count(member, Column.NO_LEADER));
  }
}
