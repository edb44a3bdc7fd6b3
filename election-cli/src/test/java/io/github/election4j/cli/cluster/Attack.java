/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.PeerRequest.Release;
import io.github.election4j.wire.PeerRequest.TimeoutNow;
import io.github.election4j.wire.PeerRequest.VoteRequest;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.WireLimits;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds harmful requests with forged senders, using only the data that an attacker can get from a
 * status reply.
 */
record Attack(String leader, long term, Configuration configuration, String trap, long start) {

  /**
   * The incarnation numbers of the forged senders, one plausible and one implausible. An
   * incarnation number distinguishes the restarts of a member.
   */
  static final List<Long> LATER_STARTS = List.of(1L << 19, 1L << 61);

  private static final long SOME_IDENTITY = 7;
  private static final long FIRST_ROUND = 1;
  private static final long OTHER_ORIGIN = 9;
  private static final long PROMISE_NANOS = Duration.ofSeconds(1).toNanos();

  /** Returns the requests of each attack, keyed by the goal of the attack. */
  Map<String, List<PeerRequest>> requests() {
    Release release = new Release(leader, term);
    Map<String, List<PeerRequest>> all = new LinkedHashMap<>();
    all.put(
        "two leaders", List.of(new TimeoutNow(header(leader, term), release, Optional.empty())));
    all.put(
        "the heartbeat of a second leader",
        List.of(heartbeat(follower(), term, WireLimits.MAX_PROMISE_NANOS / 2)));
    all.put("the last term on all disks", lastTerm(release));
    all.put("other members in a request that is refused", List.of(otherMembers()));
    all.put(
        "a promise of an hour",
        List.of(
            heartbeat(leader, term, WireLimits.MAX_PROMISE_NANOS),
            new VoteRequest(
                header(follower(), term + 1),
                configuration,
                WireLimits.MAX_PROMISE_NANOS,
                Optional.of(release))));
    all.put("calls to an address of its choice", otherAddress());
    all.put(
        "silence, by a later start of each",
        configuration.members().stream()
            .<PeerRequest>map(
                member -> new PreVoteRequest(header(member.id(), term), term + 1, configuration))
            .toList());
    all.put("forged lines in a log", List.of(forgedLines()));
    return all;
  }

  private List<PeerRequest> lastTerm(Release release) {
    RequestHeader header = header(follower(), WireLimits.MAX_TERM);
    return List.of(
        new PreVoteRequest(header, WireLimits.MAX_TERM, configuration),
        new VoteRequest(header, configuration, PROMISE_NANOS, Optional.of(release)),
        heartbeat(follower(), WireLimits.MAX_TERM, PROMISE_NANOS));
  }

  /**
   * Returns a request with a forged configuration that lists the request's sender, so that the
   * sender appears to be a member.
   */
  private PeerRequest otherMembers() {
    ConfigurationMember x = new ConfigurationMember("x", "127.0.0.1:1", 1, true, SOME_IDENTITY);
    Sender sender = new Sender(x.id(), start, x.identity());
    return new PreVoteRequest(
        new RequestHeader(sender, term, FIRST_ROUND), term + 1, later(List.of(x)));
  }

  private List<PeerRequest> otherAddress() {
    Configuration led =
        later(
            configuration.members().stream()
                .map(it -> new ConfigurationMember(it.id(), trap, 1, true, it.identity()))
                .toList());
    return List.of(
        new Heartbeat(header(leader, term), PROMISE_NANOS, led.id(), Optional.of(led)),
        new PreVoteRequest(header(follower(), term), term + 1, led));
  }

  /**
   * Returns a request from another cluster, with forged text in a member address. The receiver logs
   * the other cluster's configuration in a warning, including the addresses.
   */
  private PeerRequest forgedLines() {
    List<ConfigurationMember> others =
        List.of(new ConfigurationMember("x", ForgedText.ADDRESS, 1, true, SOME_IDENTITY));
    return new PreVoteRequest(
        header(follower(), term),
        term + 1,
        new Configuration(configuration.id(), OTHER_ORIGIN, others));
  }

  private String follower() {
    return configuration.members().stream()
        .map(ConfigurationMember::id)
        .filter(id -> !id.equals(leader))
        .findFirst()
        .orElseThrow();
  }

  private RequestHeader header(String id, long ofTerm) {
    long identity =
        configuration.members().stream()
            .filter(member -> member.id().equals(id))
            .findFirst()
            .orElseThrow()
            .identity();
    return new RequestHeader(new Sender(id, start, identity), ofTerm, FIRST_ROUND);
  }

  private Heartbeat heartbeat(String id, long ofTerm, long promiseNanos) {
    return new Heartbeat(header(id, ofTerm), promiseNanos, configuration.id(), Optional.empty());
  }

  private Configuration later(List<ConfigurationMember> members) {
    return new Configuration(new ConfigurationId(term, configuration.id().version() + 1), members);
  }
}
