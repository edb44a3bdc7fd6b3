/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package benchmarks;

import io.github.election4j.Activation;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Leader;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * This library. A leader is who is <em>active</em>; one that has won and waits for that is a
 * candidate here.
 */
final class Election4jMember {

  static final String HOST = "127.0.0.1:";

  private Election4jMember() {}

  public static void main(String[] args) throws Exception {
    Member member = new Member(args);
    serve(member, builder(member));
  }

  static void serve(Member member, ElectionBuilder builder) throws Exception {
    Election election = builder.start();
    long configuredMillis = builder.settings().timing().minElectionTimeout().toMillis();
    AtomicLong timeout = new AtomicLong();
    member.ask(() -> {
      markTimeout(member, election, timeout, configuredMillis);
      return state(member, election);
    });
    member.serve(
        Map.of(
            "stop",
            election::close,
            "transfer",
            () -> election.transferTo(Member.name(member.next()), Duration.ofSeconds(10))));
  }

  static ElectionBuilder builder(Member member) throws Exception {
    ElectionBuilder builder =
        (member.option("replicas", "false").equals("true") ? replica(member) : withDisk(member))
            .activation(Activation.valueOf(member.option("activation", "WHEN_EXCLUSIVE")))
            .refusedMeansDead(Boolean.parseBoolean(member.option("refused-means-dead", "false")))
            .listener((at, event) -> listen(member, event));
    if (!member.hasDefaultTimes()) {
      builder.timing(ElectionSettings.Timing.LOCAL).stretchUpTo(Duration.ofSeconds(2));
    }
    return builder;
  }

  private static ElectionBuilder withDisk(Member member) throws IOException {
    ElectionBuilder builder =
        Election.builder(member.name()).stateDirectory(member.data().resolve("state"));
    int[] ports = member.ports();
    for (int number = 0; number < ports.length; number++) {
      builder.member(Member.name(number), HOST + ports[number]);
    }
    return builder;
  }

  private static ElectionBuilder replica(Member member) {
    return Election.builder()
        .replicas(
            IntStream.of(member.ports())
                .mapToObj(port -> HOST + port)
                .collect(Collectors.joining(",")))
        .replicaAddress(HOST + member.port());
  }

  /** The name of a leader for the harness, or null. A replica's id is its address. */
  private static String nameOf(Member member, Optional<Leader> leader) {
    String id = leader.map(Leader::id).orElse(null);
    return id != null && id.startsWith(HOST)
        ? member.nameOf(Integer.parseInt(id.substring(HOST.length())))
        : id;
  }

  private static void listen(Member member, ElectionEvent event) {
    String me = member.name();
    switch (event) {
      case ElectionEvent.LeadershipGained gained ->
          member.callback(new Member.State(Member.LEADER, me));
      case ElectionEvent.LeadershipLost lost ->
          member.callback(new Member.State(Member.FOLLOWER, null));
      case ElectionEvent.LeaderElected elected -> {
        String leader = nameOf(member, elected.leader());
        if (!me.equals(leader)) {
          member.callback(new Member.State(Member.FOLLOWER, leader));
        }
      }
      case ElectionEvent.Stopped stopped -> member.callback(new Member.State(Member.DOWN, null));
      default -> {}
    }
  }

  private static void markTimeout(
      Member member, Election election, AtomicLong marked, long configuredMillis) {
    long millis = election.timing().minElectionTimeout().toMillis();
    if (marked.getAndSet(millis) != millis) {
      member.mark("timeout " + millis + " " + configuredMillis);
    }
  }

  /** By the two getters that only read what is known; a status would gather all counters anew. */
  static Member.State state(Member member, Election election) {
    String me = member.name();
    if (election.isLeader()) {
      return new Member.State(Member.LEADER, me);
    }
    String leader = nameOf(member, election.leader());
    return new Member.State(me.equals(leader) ? Member.CANDIDATE : Member.FOLLOWER, leader);
  }
}
