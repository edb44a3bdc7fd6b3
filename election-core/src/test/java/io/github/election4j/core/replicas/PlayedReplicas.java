/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.explain.Caution;
import io.github.election4j.core.replicas.facts.Inquiry;
import io.github.election4j.core.replicas.facts.Listing;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.ReportDetails;
import io.github.election4j.core.replicas.facts.Silence;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.internal.settings.ReplicaIds;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.Sender;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The policy of the replica {@code a}, among played ones. Each letter is an address. */
abstract class PlayedReplicas {

  static final long SECOND = 1_000_000_000;
  static final long STEP = SECOND / 10;
  static final long STALENESS = 10 * SECOND;
  static final MachineSettings SETTINGS =
      TestSettings.machine(TestSettings.LOCAL).stretchingUpTo(2 * SECOND);

  static final long ORIGIN = -7;
  static final long HOUR = 3_600 * SECOND;

  ReplicaPolicy policy = policy(ReplicaSettings.Source.DNS_NAME, 1);

  /** What the process at an address reports. The others refuse the connection. */
  final Map<Character, Supplier<Report>> reports = new HashMap<>();

  final List<Decision.Action> actions = new ArrayList<>();
  String listed = "";
  String progress = "";
  String firstLine = "";

  /** Why the calls to an address without a report fail; empty if they are refused. */
  Optional<String> callFailure = Optional.empty();

  boolean stalled;
  boolean left;
  List<Caution> cautions = List.of();
  long now;

  static Member member(int letter) {
    String address = Character.toString(letter);
    return Member.of(ReplicaIds.idOf(address), address);
  }

  static Sender sender(int letter) {
    return new Sender(Character.toString(letter), 1, -letter);
  }

  static ReplicaPolicy policy(ReplicaSettings.Source source, int minimumFounders) {
    return policy(source, minimumFounders, false);
  }

  static ReplicaPolicy policy(
      ReplicaSettings.Source source, int minimumFounders, boolean guessedAddress) {
    return new ReplicaPolicy(
        new ReplicaSettings(
            member('a'),
            guessedAddress,
            source,
            "the list",
            STALENESS,
            Optional.empty(),
            Optional.empty(),
            TestSettings.withMinimumFounders(SETTINGS, minimumFounders)));
  }

  long wallMillis() {
    return (1_000 * HOUR + now) / 1_000_000;
  }

  /** A process that has run for an hour, and has a cluster if it names a leader. */
  void reports(char letter, Report.State state, Optional<Member> leader) {
    reports(
        letter,
        state,
        leader.isPresent() ? ORIGIN : Configuration.UNKNOWN_ORIGIN,
        leader,
        () -> details(-HOUR, false));
  }

  /** A cluster other than that of {@link #cluster} has a higher term. */
  void reports(
      char letter,
      Report.State state,
      long origin,
      Optional<Member> leader,
      Supplier<ReportDetails> details) {
    reports.put(
        letter,
        () ->
            new Report(
                -letter, state, true, origin == ORIGIN ? 5 : 9, origin, leader, details.get()));
  }

  ReportDetails details(long startedNanos, boolean listsBoth) {
    return new ReportDetails(
        now - startedNanos, now - startedNanos, wallMillis(), listsBoth, 0, Optional.empty());
  }

  void calls(char letter, boolean wantsMembership, Inquiry.Notice notice, NodeStatus status) {
    var _ =
        policy.onInquiry(
            new Inquiry(member(letter), -letter, true, wantsMembership, notice),
            0,
            status,
            wallMillis(),
            now);
  }

  /** The inquiries that the policy has sent to an address. */
  List<Inquiry> sentTo(char letter) {
    return actions.stream()
        .flatMap(action ->
            action instanceof Decision.Ask ask && ask.peer().equals(member(letter))
                ? Inquiry.decode(ask.request()).stream()
                : Stream.empty())
        .toList();
  }

  static NodeStatus following(char leader, String members) {
    String id = Character.toString(leader);
    return new NodeStatus(
        sender('a'),
        5,
        cluster(members),
        Optional.of(new Leader(id, id, 5)),
        true,
        false,
        SETTINGS.timing(),
        Optional.empty());
  }

  /** Members in lower case vote, and those in upper case observe. */
  static Configuration cluster(String members) {
    return new Configuration(
        new ConfigurationId(5, 5),
        ORIGIN,
        members
            .chars()
            .mapToObj(letter -> {
              String id = Character.toString(Character.toLowerCase(letter));
              return new ConfigurationMember(
                  id, id, 1, Character.isLowerCase(letter), -id.charAt(0));
            })
            .toList());
  }

  static NodeStatus without(Configuration configuration) {
    return new NodeStatus(
        sender('a'),
        5,
        configuration,
        Optional.empty(),
        true,
        false,
        SETTINGS.timing(),
        Optional.empty());
  }

  static NodeStatus leading(String members, String answering, long nowNanos) {
    return leading(members, answering, "", nowNanos);
  }

  static NodeStatus leading(String members, String answering, String ineligible, long nowNanos) {
    Map<String, NodeStatus.Follower> followers = new HashMap<>();
    answering
        .chars()
        .forEach(letter ->
            followers.put(
                Character.toString(letter),
                new NodeStatus.Follower(nowNanos, ineligible.indexOf(letter) < 0)));
    return new NodeStatus(
        sender('a'),
        5,
        cluster(members),
        Optional.of(new Leader("a", "a", 5)),
        true,
        false,
        SETTINGS.timing(),
        Optional.of(new NodeStatus.Leading(followers, false, false, true, false)));
  }

  void pass(long seconds, Function<Long, NodeStatus> status) {
    for (long end = now + seconds * SECOND; now < end; now += STEP) {
      review(status.apply(now));
    }
  }

  void review(NodeStatus status) {
    Decision decision = policy.review(status, false, wallMillis(), now);
    cautions = decision.cautions();
    stalled = decision.stalled();
    left = decision.left();
    progress = decision.progress().text();
    firstLine = decision.progress().firstLine();
    actions.addAll(decision.actions());
    for (Decision.Action action : decision.actions()) {
      if (action instanceof Decision.LookUp) {
        answerLookup();
      } else if (action instanceof Decision.Ask ask) {
        char letter = ask.peer().id().charAt(0);
        Optional.ofNullable(reports.get(letter))
            .ifPresentOrElse(
                report ->
                    policy.onReply(
                        ask.peer(),
                        report.get().encode(new Sender(ask.peer().id(), 1, -letter), 0),
                        now + 1),
                () ->
                    policy.onInquiryFailed(
                        ask.peer(),
                        new Silence(
                            ask.peer().address(),
                            callFailure.orElse("connection refused"),
                            callFailure.isEmpty())));
      }
    }
  }

  void answerLookup() {
    policy.onListed(
        Listing.ofAddresses(listed.chars().mapToObj(PlayedReplicas::member).toList()), now + 1);
  }

  void search(long seconds) {
    pass(seconds, time -> without(Configuration.NONE));
  }

  /**
   * The members that it has last asked for, written as for {@link #cluster}; empty text for none.
   */
  String wanted() {
    List<ConfigurationMember> members = List.of();
    for (Decision.Action action : actions) {
      if (action instanceof Decision.Submit(Input.FoundersChosen chosen)) {
        members = chosen.founders();
      } else if (action instanceof Decision.Submit(Input.MembersChosen chosen)) {
        members = chosen.members();
      }
    }
    StringBuilder text = new StringBuilder();
    members.forEach(each ->
        text.append(
            each.voter() ? each.id().charAt(0) : Character.toUpperCase(each.id().charAt(0))));
    return text.toString();
  }

  long count(Class<? extends Decision.Action> type) {
    return actions.stream().filter(type::isInstance).count();
  }

  boolean hasCaution(Caution.Kind kind) {
    return cautions.stream().anyMatch(caution -> caution.kind() == kind);
  }
}
