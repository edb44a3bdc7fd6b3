/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Release;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.WireLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a sender that only claims to be a member can do: design, section 3 rule 1. */
class StrangersTest {

  private static final Input.Caller STRANGER = new Input.Caller("192.0.2.66:7", false);

  private static final Set<Verdict> REFUSALS =
      Set.of(
          Verdict.NOT_A_MEMBER,
          Verdict.WRONG_IDENTITY,
          Verdict.FOUNDERS_DIFFER,
          Verdict.IMPLAUSIBLE,
          Verdict.STALE_INCARNATION,
          Verdict.ANOTHER_ALIVE);

  private static MachineDriver following() {
    MachineDriver a = MachineDriver.of("a", "b", "c").identified("a", "b", "c");
    a.heartbeat("b", 1);
    return a;
  }

  @Test
  @DisplayName(
      "After refusing many requests, a node behaves exactly as if it had never received them")
  void refusedChangesNothing() {
    LongStream.rangeClosed(1, 200)
        .forEach(seed -> {
          MachineDriver attacked = following();
          MachineDriver like = following();
          SplittableRandom random = new SplittableRandom(seed);
          for (int message = 0; message < 20; message++) {
            PeerRequest request = anyRequest(random, attacked);
            PeerReply reply = attacked.request(request, STRANGER);
            Verdict verdict = reply.header().verdict();
            assertTrue(REFUSALS.contains(verdict), () -> seed + ": " + request + verdict);
          }
          assertEquals(afterwards(like), afterwards(attacked), () -> "seed " + seed);
        });
  }

  private static PeerRequest anyRequest(SplittableRandom random, MachineDriver a) {
    String id = List.of("a", "b", "c", "x").get(random.nextInt(4));
    Sender sender = new Sender(id, anyNumber(random), 1_000 + random.nextInt(9), 1);
    RequestHeader header = new RequestHeader(sender, anyNumber(random), anyNumber(random));
    Configuration configuration = anyConfiguration(random, a, sender);
    Release release =
        new Release(List.of("a", "b", "c", "x").get(random.nextInt(4)), anyNumber(random));
    long promise = Math.min(anyNumber(random), WireLimits.MAX_PROMISE_NANOS);
    return switch (random.nextInt(4)) {
      case 0 -> new PeerRequest.PreVoteRequest(header, anyNumber(random), configuration);
      case 1 ->
          new PeerRequest.VoteRequest(
              header,
              configuration,
              promise,
              random.nextBoolean() ? Optional.of(release) : Optional.empty());
      case 2 ->
          new PeerRequest.Heartbeat(
              header,
              promise,
              configuration.id(),
              random.nextBoolean() ? Optional.of(configuration) : Optional.empty());
      default -> new PeerRequest.TimeoutNow(header, release, Optional.empty());
    };
  }

  private static long anyNumber(SplittableRandom random) {
    return random.nextBoolean() ? random.nextLong(4) : WireLimits.MAX_TERM >> random.nextInt(62);
  }

  private static Configuration anyConfiguration(
      SplittableRandom random, MachineDriver a, Sender sender) {
    ConfigurationId id = new ConfigurationId(anyNumber(random), anyNumber(random));
    List<ConfigurationMember> members =
        List.of(new ConfigurationMember(sender.id(), "x:1", 1, true, sender.identity()));
    return switch (random.nextInt(3)) {
      case 0 -> a.configuration();
      case 1 -> new Configuration(id, a.configuration().origin(), members);
      default -> new Configuration(id, members);
    };
  }

  /** Makes the node win an election and lead, and returns its replies and its resulting state. */
  private static List<Object> afterwards(MachineDriver a) {
    List<Object> seen = new ArrayList<>();
    seen.add(a.heartbeat("b", 1));
    seen.add(a.askPreVote("c", 2));
    a.elect("c", "b");
    seen.add(a.role());
    a.untilActive("c");
    seen.add(a.view());
    seen.add(a.durable());
    seen.add(a.machine().sender());
    seen.add(a.lastCall("b", PeerRequest.Heartbeat.class));
    return seen;
  }

  @Test
  @DisplayName(
      "A follower that refuses a pre-vote because the leader is alive does not install the newer"
          + " configuration in the request")
  void refusedForALivingLeader() {
    MachineDriver a = following();
    Configuration newer = a.configuration().withId(new ConfigurationId(2, 9));

    PeerReply reply =
        a.request(new PeerRequest.PreVoteRequest(a.header("c", 2), 3, newer), STRANGER);

    assertEquals(Verdict.LEADER_ALIVE, reply.header().verdict());
    assertTrue(newer.id().isNewerThan(a.configurationId()));
    assertEquals(1, a.term());
  }

  @Test
  @DisplayName(
      "A node that refuses an unverified sender does not reveal its own identity, incarnation or"
          + " configuration")
  void toldNothing() {
    MachineDriver a = following();
    Sender asB = new Sender("b", 1, 666);
    for (Sender sender : List.of(asB, new Sender("x", 1, 1))) {
      PeerReply reply =
          a.request(
              new PeerRequest.PreVoteRequest(
                  new RequestHeader(sender, 1, 1),
                  2,
                  a.configuration().withId(ConfigurationId.FIRST)),
              STRANGER);
      Sender told = reply.header().sender();
      assertEquals(new Sender("a", 0, ConfigurationMember.UNKNOWN_IDENTITY), told);
      Hints hints = reply.header().hints();
      assertEquals(Optional.empty(), hints.configuration());
      assertEquals(Optional.empty(), hints.incarnation());
      assertEquals(Optional.of("b"), hints.leader().map(leader -> leader.id()));
    }
  }

  @Test
  @DisplayName(
      "A node refuses heartbeats from a second leader in the same term, logs a warning, and"
          + " keeps its role")
  void secondLeader() {
    MachineDriver follower = following();
    MachineDriver leader = MachineDriver.confirmed("a", "b", "c");
    for (MachineDriver a : List.of(follower, leader)) {
      assertEquals(Verdict.IMPLAUSIBLE, a.heartbeat("c", 1).header().verdict());
      String warning = a.events(ElectionEvent.Warning.class).getLast().message();
      assertTrue(warning.startsWith("Member 'c' claims to lead term 1"), warning);
    }
    assertEquals(Role.FOLLOWER, follower.role());
    assertTrue(leader.isActive());
  }
}
