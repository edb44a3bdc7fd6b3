/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.election4j.ElectionCounters.Answers;
import io.github.election4j.ElectionCounters.Defeat;
import io.github.election4j.ElectionCounters.Elections;
import io.github.election4j.ElectionCounters.Gain;
import io.github.election4j.ElectionCounters.Heartbeats;
import io.github.election4j.ElectionCounters.Leaderships;
import io.github.election4j.ElectionCounters.Loss;
import io.github.election4j.ElectionCounters.Refusal;
import io.github.election4j.ElectionCounters.Writes;
import io.github.election4j.ElectionEvent.LeadershipGained;
import io.github.election4j.ElectionEvent.LeadershipLost;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Input;
import io.github.election4j.spi.VoteStore;
import io.github.election4j.testkit.Await;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.VoteRequest;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A member's counters")
class CountersTest {

  private static final Answers NONE = new Answers(0, Map.of());

  private final TestStore disk = new TestStore();
  private final AtomicInteger saves = new AtomicInteger();
  private volatile Runnable duringSave = () -> {};
  private final HandDrivenGroup member = new HandDrivenGroup(new CountedStore());

  private final class CountedStore implements VoteStore {

    @Override
    public Optional<VoteRecord> load() {
      return disk.load();
    }

    @Override
    public void save(VoteRecord record) throws IOException {
      disk.save(record);
      duringSave.run();
      saves.incrementAndGet();
    }

    @Override
    public void close() {
      disk.close();
    }
  }

  @AfterEach
  void end() {
    disk.release();
    member.close();
  }

  private Elections elections() {
    return member.counters().elections();
  }

  private Leaderships leaderships() {
    return member.counters().leaderships();
  }

  // ---- elections

  @Test
  @DisplayName(
      "A member counts the elections that it starts and wins, and does not count a pre-vote as an"
          + " election")
  void wonElection() {
    member.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE.plusNanos(2));
    assertEquals(Role.PRE_CANDIDATE, member.role());
    assertEquals(new Elections(0, 0, Map.of(), NONE, NONE), elections());
    member.lead();
    assertEquals(new Elections(1, 1, Map.of(), NONE, NONE), elections());
    assertEquals(Map.of(Gain.NO_LEADER, 1L), leaderships().gained());
  }

  private static void assertLost(
      Defeat expected, HandDrivenGroup candidate, Consumer<HandDrivenGroup> end) {
    candidate.campaign();
    assertEquals(new Elections(1, 0, Map.of(), NONE, NONE), candidate.counters().elections());
    end.accept(candidate);
    Elections ended = candidate.counters().elections();
    assertEquals(Map.of(expected, 1L), ended.lost());
    assertEquals(1, ended.begun());
    assertEquals(0, ended.won());
  }

  private static Arguments row(String why, Enum<?> expected, Consumer<HandDrivenGroup> end) {
    return arguments(why, expected, end);
  }

  static Stream<Arguments> defeats() {
    Sender b = PlayedPeers.sender("b");
    Configuration newer = HandDrivenGroup.BOOTSTRAPPED.withId(new ConfigurationId(0, 3));
    return Stream.of(
        row(
            "the votes do not come in time",
            Defeat.TIMED_OUT,
            it -> it.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE.plusNanos(2))),
        row(
            "the voters refuse",
            Defeat.REFUSED,
            it -> {
              it.answer("b", VoteRequest.class, Verdict.TERM_NOT_NEWER);
              it.answer("c", VoteRequest.class, Verdict.TERM_NOT_NEWER);
            }),
        row("another one leads", Defeat.OVERTAKEN, it -> it.ask(it.heartbeat("c", 1))),
        row(
            "a reply is of a later term",
            Defeat.OVERTAKEN,
            it -> it.answer(VoteRequest.class, b, Verdict.TERM_NOT_NEWER, 2)),
        row("of a reset", Defeat.INTERRUPTED, it -> it.submit(new Input.ResetRequested())),
        row("members have changed", Defeat.INTERRUPTED, it -> it.refuseVote("b", newer)),
        row(
            "the member is ended without its machine",
            Defeat.INTERRUPTED,
            it -> {
              it.parts().driver().abandon();
              // What is left to tell is told by a step.
              it.submit(new Input.TimerFired());
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("defeats")
  @DisplayName("A member's counters record a lost election together with the reason for the defeat")
  void lostElection(String why, Defeat expected, Consumer<HandDrivenGroup> end) {
    assertLost(expected, member, end);
  }

  @Test
  @DisplayName(
      "A member counts an election as INTERRUPTED if another initial member turns out to have a"
          + " different member list")
  void foundersDiffer() {
    Configuration given = Configurations.bootstrap(PlayedPeers.MEMBERS);
    Configuration others = Configurations.bootstrap(PlayedPeers.MEMBERS.subList(1, 3));
    try (HandDrivenGroup founder = new HandDrivenGroup(new TestStore(), given)) {
      // The founder waits for the answers of the others before it campaigns.
      for (int beat = 0; beat < 100; beat++) {
        founder.elapse(HandDrivenGroup.HEARTBEAT);
      }
      assertLost(Defeat.INTERRUPTED, founder, it -> it.ask(it.preVoteRequest("c", 1, others)));
    }
  }

  @Test
  @DisplayName(
      "A member counts an election as lost with BEFORE_OWN_VOTE if the election ends before the"
          + " member's own vote is durable")
  void beforeOwnVote() {
    disk.hang();
    member.beginElection();
    Await.until("the disk hangs", disk::isHanging);
    member.ask(member.heartbeat("c", 1));
    assertEquals(0, elections().begun());
    disk.release();
    Await.until("it is told", () -> !elections().lost().isEmpty(), this::elections);
    assertEquals(Map.of(Defeat.BEFORE_OWN_VOTE, 1L), elections().lost());
    assertEquals(1, elections().begun());
  }

  @Test
  @DisplayName("A member counts the votes and pre-votes that it grants and refuses")
  void votes() {
    member.ask(member.preVoteRequest("b", 1));
    member.ask(member.voteRequest("b", 1));
    Await.until("the vote is given", () -> elections().votes().granted() == 1, this::elections);
    member.ask(member.voteRequest("c", 1));
    member.ask(member.heartbeat("b", 1));
    member.ask(member.preVoteRequest("c", 2));
    member.ask(member.preVoteRequest("c", 2));
    Await.until(
        "all is answered",
        () -> elections().preVotes().refused().equals(Map.of(Verdict.LEADER_ALIVE, 2L)),
        this::elections);
    assertEquals(new Answers(1, Map.of(Verdict.TERM_NOT_NEWER, 1L)), elections().votes());
    assertEquals(1, elections().preVotes().granted());
  }

  // ---- leaderships

  /** The leader hands over to this member, which asks for votes at once. */
  private void inherit() {
    member.ask(member.heartbeat("b", 1));
    member.ask(member.timeoutNow("b", 1));
    member.awaitRole(Role.CANDIDATE);
  }

  @Test
  @DisplayName(
      "A member that becomes leader through a hand-over counts the leadership under"
          + " Gain.HANDED_OVER")
  void inherited() {
    inherit();
    member.answer("c", VoteRequest.class, Verdict.GRANTED);
    member.awaitEvent(LeadershipGained.class);
    assertEquals(Map.of(Gain.HANDED_OVER, 1L), leaderships().gained());
  }

  @Test
  @DisplayName(
      "A member that wins an ordinary election after a failed hand-over counts the leadership under"
          + " Gain.NO_LEADER")
  void inheritedInVain() {
    inherit();
    member.fail("b", VoteRequest.class);
    member.lead();
    assertEquals(Map.of(Gain.NO_LEADER, 1L), leaderships().gained());
  }

  static Stream<Arguments> losses() {
    return Stream.of(
        row(
            "a successor takes over",
            Loss.HANDED_OVER,
            it -> {
              it.answer("b", Heartbeat.class, Verdict.GRANTED);
              it.submit(new Input.ResignRequested(Optional.empty()));
              assertEquals(Role.LEADER, it.role());
            }),
        row(
            "it is given up, though there is no successor",
            Loss.HANDED_OVER,
            it -> {
              it.submit(new Input.ResignRequested(Optional.empty()));
              it.pass(HandDrivenGroup.HEARTBEAT.multipliedBy(2));
              assertEquals(Role.FOLLOWER, it.role());
            }),
        row(
            "its lease has ended, whatever shows it",
            Loss.LEASE_ENDED,
            it -> {
              it.passUnnoticed(HandDrivenGroup.LONGER_THAN_THE_LEASE);
              it.ask(it.heartbeat("c", 2));
            }),
        row("of a later term", Loss.OVERTAKEN, it -> it.ask(it.heartbeat("c", 2))),
        row("of a reset", Loss.RESET, it -> it.submit(new Input.ResetRequested())),
        row("the machine was suspended", Loss.SUSPENDED, HandDrivenGroup::suspend),
        row("the member ends", Loss.CLOSED, it -> it.submit(new Input.CloseRequested())),
        row("it fails", Loss.FAILED, it -> it.submit(new Input.Failed("full"))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("losses")
  @DisplayName("A member's counters record a lost leadership together with the reason for the loss")
  void lostLeadership(String why, Loss expected, Consumer<HandDrivenGroup> end) {
    member.lead();
    assertEquals(Map.of(), leaderships().lost());
    end.accept(member);
    member.awaitEvent(LeadershipLost.class);
    assertEquals(Map.of(expected, 1L), leaderships().lost());
    assertEquals(Map.of(Gain.NO_LEADER, 1L), leaderships().gained());
  }

  // ---- messages

  @Test
  @DisplayName("A leader counts its sent, answered and failed heartbeats")
  void heartbeats() {
    member.lead();
    assertEquals(new Heartbeats(2, 0, 0, 0), member.counters().heartbeats());
    member.answer("b", Heartbeat.class, Verdict.GRANTED);
    member.fail("c", Heartbeat.class);
    assertEquals(new Heartbeats(2, 1, 0, 1), member.counters().heartbeats());
    member.pass(HandDrivenGroup.HEARTBEAT);
    assertEquals(new Heartbeats(4, 1, 0, 1), member.counters().heartbeats());
  }

  @Test
  @DisplayName("A member counts the replies that it refuses, by reason")
  void refusedReplies() {
    member.lead();
    Sender b = PlayedPeers.sender("b");
    member.answer(
        Heartbeat.class, new Sender("b", b.incarnation(), b.identity() + 1), Verdict.GRANTED, 1);
    assertEquals(Map.of(Refusal.OTHER_DISK, 1L), member.counters().messages().refusedReplies());
    member.pass(HandDrivenGroup.HEARTBEAT);
    member.answer(
        Heartbeat.class, new Sender("b", b.incarnation() - 1, b.identity()), Verdict.GRANTED, 1);
    member.answer("c", Heartbeat.class, Verdict.GRANTED);
    assertEquals(
        Map.of(Refusal.OTHER_DISK, 1L, Refusal.EARLIER_START, 1L),
        member.counters().messages().refusedReplies());
    assertEquals(Map.of(), member.counters().messages().refusedRequests());
  }

  @Test
  @DisplayName("A member's counters include the transport's counters, unmodified")
  void transport() {
    assertEquals(Map.of("connections-accepted", 3L), member.counters().messages().transport());
  }

  // ---- writes

  @Test
  @DisplayName("A member counts its durable writes and records their durations")
  void writes() {
    Duration fsync = Duration.ofMillis(3);
    duringSave = () -> member.passUnnoticed(fsync);
    member.lead();
    member.answer("b", Heartbeat.class, Verdict.GRANTED);
    Await.until(
        "each write is counted",
        () -> member.counters().writes().count() == saves.get(),
        member::counters);
    Writes writes = member.counters().writes();
    assertEquals(fsync, writes.worst());
    assertTrue(writes.mean().compareTo(writes.worst()) <= 0, writes::toString);
  }
}
