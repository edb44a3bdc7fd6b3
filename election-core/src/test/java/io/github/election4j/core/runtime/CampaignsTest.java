/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionSettings;
import io.github.election4j.Role;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.store.NonBlockingVoteStore;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The campaigns of a process")
class CampaignsTest {

  /** With a turn that outlives each test. */
  private static final ElectionSettings PATIENT =
      ElectionSettings.DEFAULTS.withTiming(
          new ElectionSettings.Timing(
              Duration.ofMinutes(1),
              Duration.ofMinutes(5),
              Duration.ofMinutes(10),
              Duration.ofMinutes(1)));

  private final Host host = new Host();
  private final Campaigns campaigns = new Campaigns(host);

  @AfterEach
  void end() {
    host.leave();
  }

  @Test
  @DisplayName("do not suffer from the fault of another one")
  void fault() {
    AtomicInteger asked = new AtomicInteger();
    turn(() -> {
          throw new IllegalStateException("on purpose");
        })
        .await(true, false);
    turn(asked).await(true, false);
    assertEquals(1, asked.get());
  }

  @Test
  @DisplayName("may all end at once, however many they are")
  void endAtOnce() {
    AtomicInteger asked = new AtomicInteger();
    for (int i = 0; i < 20_000; i++) {
      turn(() -> asked.incrementAndGet() < 0).await(true, false);
    }
    assertEquals(20_000, asked.get());
  }

  @Test
  @DisplayName("go on without one that stands still, which makes no room again when it ends")
  void standsStill() {
    AtomicInteger asked = new AtomicInteger();
    List<Campaigns.Turn> turns =
        IntStream.range(0, Campaigns.MOST)
            .mapToObj(i -> turn(ElectionSettings.DEFAULTS, () -> asked.incrementAndGet() > 0))
            .toList();
    turns.forEach(turn -> turn.await(true, false));
    Await.until("they are given up", () -> turns.stream().noneMatch(Campaigns.Turn::isTaken));

    IntStream.rangeClosed(0, Campaigns.MOST).forEach(i -> turn(asked).await(true, false));
    assertEquals(2 * Campaigns.MOST, asked.get());
    turns.forEach(Campaigns.Turn::end);
    assertEquals(2 * Campaigns.MOST, asked.get());
  }

  private Campaigns.Turn turn(AtomicInteger asked) {
    return turn(() -> asked.incrementAndGet() > 0);
  }

  private Campaigns.Turn turn(BooleanSupplier questions) {
    return turn(PATIENT, questions);
  }

  private Campaigns.Turn turn(ElectionSettings settings, BooleanSupplier questions) {
    return campaigns.new Turn(new Steps(host, MemberLog.ofNobody()), settings, questions);
  }

  @Test
  @DisplayName("ask when their turn comes, which ends with a refusal or with a leader")
  void turns() {
    AtomicInteger asked = new AtomicInteger();
    List<Campaigns.Turn> turns =
        IntStream.rangeClosed(0, Campaigns.MOST).mapToObj(i -> turn(asked)).toList();
    Campaigns.Turn first = turns.getFirst();
    Campaigns.Turn last = turns.getLast();

    turns.forEach(turn -> turn.await(true, false));
    last.await(true, false);

    assertEquals(Campaigns.MOST, asked.get());
    assertTrue(first.isTaken() && first.isPending());
    assertFalse(last.isTaken() || last.isPending());
    PeerRequest question =
        new PeerRequest.PreVoteRequest(
            new RequestHeader(new Sender("a", 1, 1), 1, 1), 2, Configuration.NONE);
    first.answered(new Input.CallFailed("b", question), true);
    assertTrue(first.isTaken() && first.isPending() && !last.isTaken());
    first.answered(new Input.CallFailed("c", question), false);
    assertFalse(first.isTaken() || first.isPending());
    assertTrue(last.isTaken());
    last.end();
    last.end();
    assertFalse(last.isTaken());
  }

  @Test
  @DisplayName("of others begin when the first heartbeat of a new leader is answered")
  void afterVictory() {
    AtomicInteger asked = new AtomicInteger();
    List<Campaigns.Turn> turns =
        IntStream.rangeClosed(0, Campaigns.MOST).mapToObj(i -> turn(asked)).toList();
    turns.forEach(turn -> turn.await(true, false));
    Campaigns.Turn first = turns.getFirst();

    first.heartbeatAnswered();
    first.won();
    first.won();
    assertFalse(first.isTaken());
    assertEquals(Campaigns.MOST, asked.get());

    first.heartbeatAnswered();
    assertEquals(Campaigns.MOST + 1, asked.get());
  }

  @Test
  @DisplayName("keep no timer from a member that was elected while it waited for its turn")
  void electedMeanwhile() {
    try (HandDrivenGroup member = new HandDrivenGroup(new NonBlockingVoteStore.Volatile())) {
      Group group = member.host();
      for (int other = 0; other < Campaigns.MOST; other++) {
        Steps steps = new Steps(host, MemberLog.ofNobody());
        group.threads.host.campaigns.new Turn(steps, PATIENT, () -> true).await(true, false);
      }
      member.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE.plusNanos(2));
      assertTrue(group.peers.areQuestionsPending());

      member.ask(member.heartbeat("b", 1));
      member.ask(member.timeoutNow("b", 1));
      member.awaitRole(Role.CANDIDATE);
      member.answer("c", PeerRequest.VoteRequest.class, Verdict.GRANTED);
      member.awaitRole(Role.LEADER);
      assertFalse(group.peers.areQuestionsPending());
    }
  }

  @Test
  @DisplayName("begin first where this member is preferred")
  void preferredFirst() {
    List<Campaigns.Turn> first = begun(Campaigns.MOST, false);
    List<Boolean> order = new ArrayList<>();
    for (int each = 0; each < 200; each++) {
      boolean preferred = each >= 100;
      // Without a question, so that each ends at once.
      turn(() -> !order.add(preferred)).await(preferred, false);
    }

    first.getFirst().end();

    // Some others all the same, or preferred members that ask in vain would keep them waiting.
    int others = Collections.frequency(order.subList(0, 100), false);
    assertTrue(others > 0 && others < 10, order::toString);
    assertEquals(200, order.size());
  }

  private List<Campaigns.Turn> begun(int count, boolean leaderIsGone) {
    List<Campaigns.Turn> turns = Stream.generate(() -> turn(() -> true)).limit(count).toList();
    turns.forEach(turn -> turn.await(true, leaderIsGone));
    return turns;
  }

  @Test
  @DisplayName("leave the others to their preferred members while those are being elected")
  void held() {
    Campaigns.Turn other = turn(() -> true);
    turn(() -> true).spared();

    other.await(false, false);
    assertFalse(other.isTaken());
    assertTrue(begun(1, false).getFirst().isTaken());
  }

  @Test
  @DisplayName("take up the others when no preferred member was elected for an election timeout")
  void heldForAWhile() {
    AtomicInteger asked = new AtomicInteger();
    turn(asked).spared();

    turn(ElectionSettings.DEFAULTS, () -> asked.incrementAndGet() > 0).await(false, false);

    Await.until("its turn comes", () -> asked.get() == 1);
  }

  @Test
  @DisplayName("are more at a time when a leader is gone, and still few")
  void successors() {
    long taken = begun(100 * Campaigns.MOST, true).stream().filter(Campaigns.Turn::isTaken).count();

    assertEquals(3L * Campaigns.MOST, taken);
  }

  @Test
  @DisplayName("lose their turn at once if no question is left")
  void nothingToAsk() {
    Campaigns.Turn turn = turn(() -> false);
    turn.await(true, false);
    assertFalse(turn.isTaken() || turn.isPending());
  }
}
