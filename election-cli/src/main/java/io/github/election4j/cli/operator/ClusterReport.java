/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.Member;
import io.github.election4j.cli.console.ClusterOptions;
import io.github.election4j.cli.console.Json;
import io.github.election4j.cli.console.Table;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.ControlReply.PeersReply;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.MemberRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Combines the replies of all members to determine the leader, and how many voters confirm that
 * leader.
 *
 * @param commands builds the commands that the report advises
 * @param podNames the pod names, keyed by replica id
 * @param splitBrain the message for the operator, if {@link #survey} has found several clusters
 */
record ClusterReport(
    AdvisedCommands commands,
    List<MemberAnswer> answers,
    Map<String, String> podNames,
    Optional<String> splitBrain) {

  private static final int MAX_ROUNDS = 3;

  /** An era is a range of 2^40 terms, and only a recovery begins a new era. */
  private static final int ERA_BITS = 40;

  ClusterReport(AdvisedCommands commands, List<MemberAnswer> answers) {
    this(commands, answers, Map.of(), Optional.empty());
  }

  ClusterReport withPodNames(Map<String, String> names) {
    return new ClusterReport(commands, answers, names, splitBrain);
  }

  ClusterReport forManyGroups() {
    return new ClusterReport(commands.ofManyGroups(), answers, podNames, splitBrain);
  }

  /** Sends one or more requests to a member, and returns the result. */
  interface Query {
    MemberAnswer send(Member member, Client client) throws InterruptedException;

    /**
     * Returns a query that remembers unreachable members, so that a command that covers many groups
     * waits for each unreachable member only once. A refused request is not remembered, because the
     * refusal may apply to a single group.
     */
    default Query skippingUnreachable() {
      Map<Member, MemberAnswer> unreachable = new ConcurrentHashMap<>();
      return (member, client) -> {
        MemberAnswer answer = unreachable.get(member);
        if (answer == null) {
          answer = send(member, client);
          if (answer.status().isEmpty() && !answer.failure().orElseThrow().refusal()) {
            unreachable.put(member, answer);
          }
        }
        return answer;
      };
    }
  }

  /**
   * Queries all members in parallel. If {@code peers} is true, each member is also asked for its
   * peer report ({@link PeersReply}). Blocks until each member has replied or timed out.
   */
  static ClusterReport query(Client client, boolean peers) throws InterruptedException {
    return query(client, peers ? MemberAnswer::queryWithPeers : MemberAnswer::query);
  }

  private static ClusterReport query(Client client, Query query) throws InterruptedException {
    List<Callable<MemberAnswer>> calls = new ArrayList<>();
    client.members().forEach(member -> calls.add(() -> query.send(member, client)));
    ThreadFactory threads = Thread.ofPlatform().daemon().name("query-", 0).factory();
    try (ExecutorService pool = Executors.newThreadPerTaskExecutor(threads)) {
      return new ClusterReport(
          client.commands(), pool.invokeAll(calls).stream().map(Future::resultNow).toList());
    }
  }

  /**
   * Queries the client's members and any additional members discovered in the replies. Each member
   * is also asked for its peer report ({@link PeersReply}).
   */
  static ClusterReport survey(Client client) throws InterruptedException {
    return survey(client, (member, to) -> MemberAnswer.queryWithPeers(member, to).timedAgain(to));
  }

  /**
   * Applies {@code query} to the client's members and to any additional members discovered in the
   * replies.
   *
   * <p>The members reply at different times. So if the voters change meanwhile, one cluster can
   * confirm both a leader and its successor. Leaders count as separate clusters only if a second
   * survey confirms their terms again. In one cluster that cannot happen, because a term has only
   * one leader, and that leader cannot be active in its old term once a successor has been active.
   */
  static ClusterReport survey(Client client, Query query) throws InterruptedException {
    ClusterReport first = surveyOnce(client, query);
    return first.confirmed().count() > 1 ? first.comparedWith(surveyOnce(client, query)) : first;
  }

  private ClusterReport comparedWith(ClusterReport later) {
    List<Long> terms = later.confirmed().map(one -> one.claim().term()).toList();
    List<String> leaders =
        confirmed().filter(one -> terms.contains(one.claim().term())).map(this::nameOf).toList();
    String cause =
        terms.stream().map(term -> term >> ERA_BITS).distinct().count() > 1
            ? "Their terms are of different eras, so members of the old cluster have returned after"
                + " election recover"
            : "The members were probably first started with different lists";
    String message =
        "Separate clusters: the leaders %s are each confirmed by a majority of their own voters. %s; see 'Two leaders work at once' in the manual's troubleshooting.md"
            .formatted(String.join(", ", leaders), cause);
    Optional<String> found = leaders.size() > 1 ? Optional.of(message) : Optional.empty();
    return new ClusterReport(commands, answers, podNames, found);
  }

  private static ClusterReport surveyOnce(Client client, Query query) throws InterruptedException {
    Map<String, MemberAnswer> answers = new LinkedHashMap<>();
    List<Member> next = client.members();
    // Replies from newly discovered members may reveal more members. MAX_ROUNDS ends the loop even
    // if the cluster keeps growing.
    for (int round = 0; round < MAX_ROUNDS && !next.isEmpty(); round++) {
      Map<String, Member> found = new LinkedHashMap<>();
      for (MemberAnswer answer : query(client.with(next, client.timeout()), query).answers()) {
        answers.put(answer.member().id(), answer);
        // Prefer an entry with an address, because some members may hide addresses from this
        // machine.
        answer
            .knownMembers()
            .forEach(member ->
                found.merge(
                    member.id(), member, (one, other) -> one.address().isEmpty() ? other : one));
      }
      found.keySet().removeAll(answers.keySet());
      next = List.copyOf(found.values());
    }
    return new ClusterReport(client.commands(), List.copyOf(answers.values()));
  }

  /**
   * Returns {@code current} with its addresses, if any reply has them. Members hide the addresses
   * from other machines.
   */
  Configuration withAddresses(Configuration current) {
    return Stream.concat(Stream.of(current), replies().stream().map(StatusReply::configuration))
        .filter(same -> same.id().equals(current.id()))
        .filter(same -> same.members().stream().noneMatch(member -> member.address().isEmpty()))
        .findFirst()
        .orElse(current);
  }

  record Claim(StatusReply claim, Set<String> agreeing) {

    private String describe(String name) {
      Set<String> voters = claim.configuration().voters();
      long votes = agreeing.stream().filter(voters::contains).count();
      return "%s leads term %d, confirmed by %d of %d voters"
          .formatted(name, claim.term(), votes, voters.size());
    }
  }

  /**
   * Returns the leader that is confirmed by a majority of the voters. If several leaders are
   * confirmed, returns the leader with the highest term.
   */
  Optional<Claim> leader() {
    return confirmed().max(Comparator.comparingLong(one -> one.claim().term()));
  }

  private Stream<Claim> confirmed() {
    return claims().stream().filter(one -> one.claim().configuration().isQuorum(one.agreeing()));
  }

  private List<Claim> claims() {
    List<Claim> claims = new ArrayList<>();
    for (MemberAnswer claimant : answers) {
      claimant
          .status()
          .filter(StatusReply::active)
          .ifPresent(claim -> claims.add(new Claim(claim, agreeing(claimant, claim))));
    }
    return claims;
  }

  /**
   * Returns the ids of the members that recognize {@code claimant} as the leader in the claimed
   * term. Voters whose votes the claimant ignores are excluded.
   */
  private Set<String> agreeing(MemberAnswer claimant, StatusReply claim) {
    return answers.stream()
        .filter(answer -> !answer.hasLostVote())
        .flatMap(answer -> answer.status().stream())
        .filter(reply -> !claimant.deniesVoteOf(reply.sender().id()))
        .filter(reply -> reply.term() == claim.term())
        .filter(reply -> reply.leader().equals(Optional.of(claim.sender().id())))
        .map(reply -> reply.sender().id())
        .collect(Collectors.toSet());
  }

  static boolean leads(StatusReply status) {
    return status.role() == MemberRole.LEADER;
  }

  /**
   * Returns whether every member has rejected the client's group name or certificate, in which case
   * retrying cannot help.
   */
  boolean isRefusedByAll() {
    return answers.stream()
        .allMatch(answer -> answer.failure().filter(Client.NoAnswer::refusal).isPresent());
  }

  /**
   * Returns the member to which admin commands are sent. A member that reports itself as the leader
   * is preferred. Otherwise the leader reported by other members is returned. If the replies
   * disagree, the reply with the highest term is used.
   */
  Optional<Member> namedLeader() {
    List<Member> queried = answers.stream().map(MemberAnswer::member).toList();
    return replies().stream()
        .filter(reply -> reply.leader().isPresent())
        .max(Comparator.comparing(ClusterReport::leads).thenComparingLong(StatusReply::term))
        .flatMap(reply ->
            ClusterOptions.find(
                known(queried, reply.configuration()), reply.leader().orElseThrow()));
  }

  /**
   * Returns {@code members} plus any other members in {@code configuration}. For a member that is
   * in both lists, the address in {@code members} is used, because that address is reachable from
   * this machine.
   */
  static List<Member> known(List<Member> members, Configuration configuration) {
    List<Member> known = new ArrayList<>(members);
    for (ConfigurationMember member : configuration.members()) {
      if (ClusterOptions.find(known, member.id()).isEmpty()) {
        known.add(Member.of(member.id(), member.address()));
      }
    }
    return known;
  }

  List<StatusReply> replies() {
    return answers.stream().flatMap(answer -> answer.status().stream()).toList();
  }

  List<String> unreachable() {
    List<String> unreachable = new ArrayList<>();
    for (MemberAnswer answer : answers) {
      String id = answer.member().id();
      answer
          .failure()
          .ifPresent(why -> unreachable.add("member '%s': %s".formatted(id, why.reason())));
    }
    return unreachable;
  }

  Map<String, String> remedies() {
    Map<String, String> needing = new LinkedHashMap<>();
    for (MemberAnswer answer : answers) {
      answer
          .failure()
          .flatMap(Client.NoAnswer::remedy)
          .ifPresent(
              remedy -> needing.merge(remedy, answer.member().id(), (ids, id) -> ids + ", " + id));
    }
    return needing;
  }

  /**
   * Returns the warnings that the members report about the cluster. These warnings apply whether or
   * not there is a leader.
   */
  List<String> memberCautions() {
    return answers.stream().flatMap(answer -> answer.cautions(commands).stream()).toList();
  }

  boolean isOfReplicas() {
    return answers.stream().anyMatch(MemberAnswer::replica);
  }

  private String nameOf(Claim claim) {
    String id = claim.claim().sender().id();
    return answers.stream()
        .filter(answer -> answer.member().id().equals(id))
        .map(answer -> answer.nameOf(id))
        .findFirst()
        .orElse(id);
  }

  private String describe(Claim claim) {
    return claim.describe(
        podOf(claim.claim().sender().id()).map(pod -> pod + "/").orElse("") + nameOf(claim));
  }

  private Optional<String> podOf(String id) {
    return Optional.ofNullable(podNames.get(id));
  }

  String toText() {
    Table table = new Table();
    Object[] heading = {
      podNames.isEmpty() ? "ID" : "POD",
      "ADDRESS",
      "ROLE",
      "TERM",
      "LEADER",
      "CONFIG",
      "LEASE",
      "TRIP"
    };
    // Omit the ID column for replicas, because a replica's id would duplicate the ADDRESS column.
    int first = isOfReplicas() && podNames.isEmpty() ? 1 : 0;
    Stream.concat(Stream.<Object[]>of(heading), answers.stream().map(this::cells))
        .forEach(cells -> table.row(Arrays.copyOfRange(cells, first, cells.length)));
    List<String> remarks = new ArrayList<>();
    remedies().forEach((remedy, ids) -> remarks.add(ids + ": " + remedy));
    // If there is a leader, print only the problems that the leader reports, plus any member's
    // self-diagnosis. Otherwise print the problems that every member reports, to explain why there
    // is no leader.
    Optional<String> leader = leader().map(claim -> claim.claim().sender().id());
    for (MemberAnswer answer : answers) {
      if (leader.map(answer.member().id()::equals).orElse(true)
          || answer.peers().flatMap(PeersReply::diagnosis).isPresent()) {
        remarks.addAll(answer.problems());
      }
    }
    answers.forEach(answer -> remarks.addAll(answer.remarks()));
    memberCautions().forEach(caution -> remarks.add("Caution: " + caution));
    StringBuilder text = new StringBuilder(table + "\n");
    membersByTimes()
        .forEach((times, ids) ->
            text.append(Table.fit("Timing of " + ids + ": " + times, 2)).append('\n'));
    text.append(Table.fit(conclusion()));
    remarks.forEach(remark -> text.append('\n').append(Table.fit(remark, 2)));
    return text.toString();
  }

  private Object[] cells(MemberAnswer answer) {
    Object[] cells = answer.cells();
    if (!podNames.isEmpty()) {
      cells[0] = podOf(answer.member().id()).orElse("-");
    }
    return cells;
  }

  private Map<String, String> membersByTimes() {
    Map<String, String> members = new LinkedHashMap<>();
    for (MemberAnswer answer : answers) {
      answer
          .times()
          .ifPresent(
              times -> members.merge(times, answer.member().id(), (ids, id) -> ids + ", " + id));
    }
    return members;
  }

  String conclusion() {
    Optional<Claim> leader = leader();
    if (leader.isPresent()) {
      return splitBrain.orElse(describe(leader.get()));
    }
    if (replies().isEmpty()) {
      return "Leader unknown: no member is reachable";
    }
    String claims = String.join("; ", claims().stream().map(this::describe).toList());
    if (!claims.isEmpty()) {
      return "No leader confirmed by a majority: " + claims;
    }
    return answers.stream()
        .filter(MemberAnswer::isHandingOver)
        .findFirst()
        .map(this::describeHandOver)
        .orElse("No leader: no reachable member is an active leader");
  }

  private String describeHandOver(MemberAnswer leader) {
    String id = leader.member().id();
    return "%s%s is handing over the leadership of term %d"
        .formatted(
            podOf(id).map(pod -> pod + "/").orElse(""),
            leader.nameOf(id),
            leader.status().orElseThrow().term());
  }

  String toJson() {
    return VoterCheck.addCautions(json(), List.of(), splitBrain.stream().toList()).toString();
  }

  Json json() {
    Optional<Claim> leader = leader();
    Json json = new Json().put("leader", leader.map(claim -> claim.claim().sender().id()));
    leader.ifPresent(claim -> json.put("term", claim.claim().term()));
    leader.filter(claim -> isOfReplicas()).ifPresent(claim -> json.put("address", nameOf(claim)));
    leader
        .flatMap(claim -> podOf(claim.claim().sender().id()))
        .ifPresent(pod -> json.put("pod", pod));
    return json.put("members", answers.stream().map(this::json).toList());
  }

  private Json json(MemberAnswer answer) {
    Json json = answer.json();
    podOf(answer.member().id()).ifPresent(pod -> json.put("pod", pod));
    return json;
  }
}
