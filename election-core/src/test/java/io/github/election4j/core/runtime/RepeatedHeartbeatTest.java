/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.driver.DriverParts;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.runtime.HandDrivenGroup.Repeated;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.testkit.Await;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Heartbeats that the transport repeats automatically")
class RepeatedHeartbeatTest {

  private final HandDrivenGroup member = new HandDrivenGroup(new TestStore());
  private final AtomicInteger ended = new AtomicInteger();

  @AfterEach
  void close() {
    member.close();
  }

  /** A second heartbeat, because the answer to the first waits for the disk. */
  private Repeated follow() {
    member.ask(member.heartbeat("b", 7));
    Await.until("the leader is known", () -> member.view().leader().isPresent());
    return member.hear(member.heartbeat("b", 7));
  }

  @Test
  @DisplayName(
      "A follower measures its election timeout from the latest heartbeat that the transport has"
          + " repeated")
  void follower() {
    Repeated heartbeat = follow();
    for (int beat = 0; beat < 20; beat++) {
      member.passUnnoticed(HandDrivenGroup.HEARTBEAT.multipliedBy(9));
      heartbeat.again.orElseThrow().run();
      member.pass(HandDrivenGroup.HEARTBEAT.multipliedBy(9));
      assertEquals(Role.FOLLOWER, member.role());
    }
    assertFalse(heartbeat.ended);

    member.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE);
    member.pass(HandDrivenGroup.HEARTBEAT);

    assertTrue(heartbeat.ended);
    assertEquals(Role.PRE_CANDIDATE, member.role());
  }

  @Test
  @DisplayName(
      "A follower refuses a pre-vote shortly after an automatic heartbeat, and the transport keeps"
          + " replying to heartbeats automatically")
  void preVote() {
    Repeated heartbeat = follow();
    member.passUnnoticed(HandDrivenGroup.HEARTBEAT.multipliedBy(9));
    heartbeat.again.orElseThrow().run();
    member.passUnnoticed(HandDrivenGroup.HEARTBEAT.multipliedBy(9));

    member.ask(member.preVoteRequest("c", 8));

    assertFalse(heartbeat.ended);
    assertEquals(1, member.counters().elections().preVotes().refused().size());
  }

  @Test
  @DisplayName(
      "A follower stops its transport's automatic heartbeat replies before it handles a vote"
          + " request")
  void otherInput() {
    Repeated heartbeat = follow();
    member.passUnnoticed(HandDrivenGroup.HEARTBEAT.multipliedBy(9));
    heartbeat.again.orElseThrow().run();
    member.passUnnoticed(HandDrivenGroup.HEARTBEAT.multipliedBy(9));

    member.ask(member.voteRequest("c", 8));

    assertTrue(heartbeat.ended);
    assertEquals(1, member.counters().elections().votes().refused().size());
  }

  @Test
  @DisplayName(
      "A follower stops its transport's automatic heartbeat replies if a pre-vote comes from the"
          + " leader or carries a newer configuration")
  void preVoteWithNews() {
    Repeated first = follow();
    member.ask(member.preVoteRequest("b", 8));
    Repeated second = member.hear(member.heartbeat("b", 7));
    Configuration newer = HandDrivenGroup.BOOTSTRAPPED.withId(new ConfigurationId(7, 3));
    member.ask(member.preVoteRequest("c", 8, newer));

    assertTrue(first.ended && second.ended);
  }

  @Test
  @DisplayName(
      "A follower replies to a pre-vote only once, even if the transport offers to repeat the"
          + " reply")
  void onlyHeartbeats() {
    Repeated question = new Repeated();
    member.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE);

    member.receive(member.preVoteRequest("c", 8), question);

    Await.until("it is answered", () -> question.once.isPresent());
    assertTrue(((PeerReply) question.once.get()).granted());
    assertEquals(Optional.empty(), question.again);
  }

  @Test
  @DisplayName(
      "A follower stops its transport's automatic heartbeat replies when the leader is suspected to"
          + " have failed, but not when another peer is")
  void otherPeerIsLost() {
    Repeated heartbeat = follow();

    member.submit(new Input.PeerSuspected("c"));
    member.submit(new Input.ProcessDead("c", 1));
    assertFalse(heartbeat.ended);

    member.submit(new Input.PeerSuspected("b"));
    assertTrue(heartbeat.ended);
  }

  @Test
  @DisplayName(
      "While the transport repeats heartbeats automatically, the leader does not send extra"
          + " heartbeats, and each reply renews the lease")
  void leader() {
    member.lead();
    ReplyReceiver toPeer = member.repeatTo("b", ended::incrementAndGet);
    member.pass(HandDrivenGroup.HEARTBEAT);
    assertEquals(0, member.unanswered("b", Heartbeat.class));
    long before = member.view().lease().untilNanos();

    member.passUnnoticed(HandDrivenGroup.HEARTBEAT);
    toPeer.repliedAgain(member.nanoTime());

    Await.until(
        "the lease is renewed",
        () -> member.view().lease().untilNanos() - before >= HandDrivenGroup.HEARTBEAT.toNanos());
    toPeer.repliesNoMore();
    Await.until("it is sent", () -> member.unanswered("b", Heartbeat.class) == 1);
  }

  @Test
  @DisplayName(
      "A leader keeps its lease when the transport stops a long series of automatic heartbeats to a"
          + " single peer")
  void leaderGoesOn() {
    member.lead();
    ReplyReceiver toPeer = member.repeatTo("b", ended::incrementAndGet);
    for (int beat = 0; beat < 20; beat++) {
      member.passUnnoticed(HandDrivenGroup.HEARTBEAT);
      toPeer.repliedAgain(member.nanoTime());
    }

    toPeer.repliesNoMore();

    Await.until("it is sent", () -> member.unanswered("b", Heartbeat.class) == 1);
    assertEquals(Role.LEADER, member.role());
  }

  @Test
  @DisplayName(
      "While one peer receives automatic heartbeats, the leader stops calling another peer only if"
          + " a crash is suspected and a call has failed")
  void otherPeer() {
    member.lead();
    ReplyReceiver toB = member.repeatTo("b", ended::incrementAndGet);
    member.peers().suspect("c", Evidence.CONNECT_REFUSED);
    assertTrue(heartbeatsToC(toB) > 0);

    member.fail("c", Heartbeat.class);
    assertEquals(0, heartbeatsToC(toB));

    long sent = member.unanswered("c", Heartbeat.class);
    member.peers().acquit("c");
    member.elapse(Duration.ZERO);
    assertEquals(sent + 1, member.unanswered("c", Heartbeat.class), "at once when it is back");
    assertTrue(heartbeatsToC(toB) > 0);
  }

  /** How many heartbeats the leader sends to {@code c} while {@code b} confirms twelve beats. */
  private long heartbeatsToC(ReplyReceiver toB) {
    long before = member.unanswered("c", Heartbeat.class);
    for (int beat = 0; beat < 12; beat++) {
      toB.repliedAgain(member.nanoTime());
      member.elapse(HandDrivenGroup.HEARTBEAT);
    }
    return member.unanswered("c", Heartbeat.class) - before;
  }

  @Test
  @DisplayName(
      "A leader stops all automatically repeated heartbeats before it sends a membership change to"
          + " any peer")
  void membersChange() {
    List<Long> sentBeforeEnd = new CopyOnWriteArrayList<>();
    member.lead();
    member.answer("c", Heartbeat.class, Verdict.GRANTED);
    Await.until(
        "all disks are known",
        () ->
            member.configuration().members().stream().allMatch(ConfigurationMember::isIdentified));
    member.repeatTo("c", () -> sentBeforeEnd.add(member.unanswered("b", Heartbeat.class)));
    long before = member.unanswered("b", Heartbeat.class);

    member.submit(new Input.MembersProposed(List.of(Member.of("a", "a"), Member.of("c", "c"))));

    Await.until("it ends", () -> !sentBeforeEnd.isEmpty());
    assertEquals(List.of(before), sentBeforeEnd);
  }

  @Test
  @DisplayName(
      "A leader resumes sending heartbeats itself if the transport reports the end of automatic"
          + " heartbeats before reporting their start")
  void endBeforeBeginning() {
    member.lead();
    member.repeatTo("b", ReplyReceiver::repliesNoMore, () -> {});
    long sentBefore = member.unanswered("b", Heartbeat.class);

    member.pass(HandDrivenGroup.HEARTBEAT);

    assertEquals(sentBefore + 1, member.unanswered("b", Heartbeat.class));
  }

  @Test
  @DisplayName(
      "A leader stops the transport's automatically repeated heartbeats when the lease expires")
  void leaseEnds() {
    member.lead();
    member.repeatTo("b", ended::incrementAndGet);
    assertEquals(0, ended.get());

    member.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE);

    assertEquals(1, ended.get());
    assertEquals(Role.FOLLOWER, member.role());
  }

  @Test
  @DisplayName(
      "An observer's automatic heartbeat replies do not renew the lease while its promotion to"
          + " voter is being written to disk")
  void promotionOnSlowDisk() {
    TestStore disk = new TestStore();
    List<Member> promoted = new ArrayList<>(PlayedPeers.MEMBERS);
    promoted.add(Member.of("d", "d"));
    try (HandDrivenGroup leader =
        new HandDrivenGroup(disk, bootstrappedWith(promoted, Set.of("d")))) {
      leader.lead();
      leader.answer("b", Heartbeat.class, Verdict.GRANTED);
      leader.answer("d", Heartbeat.class, Verdict.GRANTED);
      Await.until("the new term is written", () -> leader.configuration().id().term() == 1);
      disk.hang();
      leader.submit(new Input.MembersProposed(promoted));
      Await.until("the promotion is being written", disk::isHanging);
      leader.pass(HandDrivenGroup.HEARTBEAT);
      ReplyReceiver toObserver = leader.repeatTo("d", ended::incrementAndGet);
      Lease before = leader.view().lease();

      leader.passUnnoticed(HandDrivenGroup.HEARTBEAT);
      toObserver.repliedAgain(leader.nanoTime());

      Lease after = leader.view().lease();
      boolean wasRepeated = ended.get() == 0;
      disk.release();
      assertTrue(wasRepeated);
      assertEquals(before, after);
    }
  }

  @Test
  @DisplayName(
      "A cluster's only voter resumes sending heartbeats to its observer after a long pause has"
          + " stopped the automatic heartbeats")
  void soleVoterAfterStall() {
    Configuration members = bootstrappedWith(PlayedPeers.MEMBERS.subList(0, 2), Set.of("b"));
    try (HandDrivenGroup leader = new HandDrivenGroup(new TestStore(), members)) {
      Await.until(
          "it leads",
          () -> {
            leader.pass(HandDrivenGroup.HEARTBEAT);
            return leader.view().lease().held();
          });
      ReplyReceiver toObserver = leader.repeatTo("b", ended::incrementAndGet);
      long sentBefore = leader.unanswered("b", Heartbeat.class);

      leader.passUnnoticed(
          HandDrivenGroup.LONGER_THAN_THE_LEASE.multipliedBy(DriverParts.STALL_LEASES));
      toObserver.repliedAgain(leader.nanoTime());
      leader.pass(HandDrivenGroup.HEARTBEAT);

      assertEquals(1, ended.get());
      assertTrue(leader.unanswered("b", Heartbeat.class) > sentBefore);
    }
  }

  @Test
  @DisplayName(
      "A follower stops its transport's automatic heartbeat replies before it handles an election"
          + " timeout that was postponed")
  void postponedTimer() {
    follow();
    DriverParts.occupyAllCampaigns(member.parts().host().environment(), "b", "c");
    member.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE.plusNanos(2));
    member.elapse(HandDrivenGroup.LONGER_THAN_THE_LEASE.multipliedBy(2));
    Repeated heartbeat =
        new Repeated() {
          // The process pauses for an election timeout between the reply and the timer.
          @Override
          public Runnable replyAgain(Reply reply, Runnable hearing) {
            member.passUnnoticed(HandDrivenGroup.LONGER_THAN_THE_LEASE.plusNanos(2));
            return super.replyAgain(reply, hearing);
          }
        };

    member.receive(member.heartbeat("b", 7), heartbeat);
    member.submit(new Input.PeerSuspected("nobody"));

    assertEquals(Role.PRE_CANDIDATE, member.role());
    assertTrue(heartbeat.ended, "the reply is repeated although the member follows nobody");
  }

  @Test
  @DisplayName(
      "After automatic heartbeats have been cancelled, a late automatic heartbeat does not reset"
          + " the follower's election timeout")
  void lateBeatOfEndedRepetition() {
    Repeated first = follow();
    member.hear(member.heartbeat("b", 7));
    member.passUnnoticed(HandDrivenGroup.LONGER_THAN_THE_LEASE.plusNanos(2));

    first.again.orElseThrow().run();
    member.pass(Duration.ZERO);

    assertEquals(Role.PRE_CANDIDATE, member.role());
  }

  /** A confirmed configuration in which the identity of each member is known. */
  private static Configuration bootstrappedWith(List<Member> members, Set<String> observers) {
    return Configurations.bootstrap(members)
        .withId(HandDrivenGroup.BOOTSTRAPPED.id())
        .mapMembers(each ->
            new ConfigurationMember(
                each.id(),
                each.address(),
                each.priority(),
                !observers.contains(each.id()),
                each.id().equals("a") ? 99 : PlayedPeers.sender(each.id()).identity()));
  }

  @Test
  @DisplayName(
      "A leader lets the transport repeat a heartbeat automatically only if the heartbeat does not"
          + " carry a configuration")
  void heartbeatWithConfiguration() {
    member.lead();
    member.repeatTo("b", ended::incrementAndGet);

    assertEquals(
        Set.of(false), member.repeatableHeartbeats(each -> each.configuration().isPresent()));
    assertTrue(member.repeatableHeartbeats(each -> each.configuration().isEmpty()).contains(true));
  }
}
