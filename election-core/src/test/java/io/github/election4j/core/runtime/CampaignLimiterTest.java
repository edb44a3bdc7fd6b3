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
class CampaignLimiterTest {

  /** With a turn that outlives each test. */
  private static final ElectionSettings PATIENT =
      ElectionSettings.DEFAULTS.withTiming(
          new ElectionSettings.Timing(
              Duration.ofMinutes(1),
              Duration.ofMinutes(5),
              Duration.ofMinutes(10),
              Duration.ofMinutes(1)));

  private final Host host = new Host();
  private final CampaignLimiter campaigns = new CampaignLimiter(host);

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
        .request(true, false);
    turn(asked).request(true, false);
    assertEquals(1, asked.get());
  }

  @Test
  @DisplayName("may all end at once, however many they are")
  void endAtOnce() {
    AtomicInteger asked = new AtomicInteger();
    for (int i = 0; i < 20_000; i++) {
      turn(() -> asked.incrementAndGet() < 0).request(true, false);
    }
    assertEquals(20_000, asked.get());
  }

  @Test
  @DisplayName("go on without one that stands still, which makes no room again when it ends")
  void standsStill() {
    AtomicInteger asked = new AtomicInteger();
    List<CampaignLimiter.Permit> turns =
        IntStream.range(0, CampaignLimiter.MAX_PERMITS)
            .mapToObj(i -> turn(ElectionSettings.DEFAULTS, () -> asked.incrementAndGet() > 0))
            .toList();
    turns.forEach(permit -> permit.request(true, false));
    Await.until(
        "they are given up", () -> turns.stream().noneMatch(CampaignLimiter.Permit::isHeld));

    IntStream.rangeClosed(0, CampaignLimiter.MAX_PERMITS)
        .forEach(i -> turn(asked).request(true, false));
    assertEquals(2 * CampaignLimiter.MAX_PERMITS, asked.get());
    turns.forEach(CampaignLimiter.Permit::release);
    assertEquals(2 * CampaignLimiter.MAX_PERMITS, asked.get());
  }

  private CampaignLimiter.Permit turn(AtomicInteger asked) {
    return turn(() -> asked.incrementAndGet() > 0);
  }

  private CampaignLimiter.Permit turn(BooleanSupplier questions) {
    return turn(PATIENT, questions);
  }

  private CampaignLimiter.Permit turn(ElectionSettings settings, BooleanSupplier questions) {
    return campaigns
    .new Permit(new SerialExecutor(host, MemberLog.ofNobody()), settings, questions);
  }

  @Test
  @DisplayName("ask when their turn comes, which ends with a refusal or with a leader")
  void turns() {
    AtomicInteger asked = new AtomicInteger();
    List<CampaignLimiter.Permit> turns =
        IntStream.rangeClosed(0, CampaignLimiter.MAX_PERMITS).mapToObj(i -> turn(asked)).toList();
    CampaignLimiter.Permit first = turns.getFirst();
    CampaignLimiter.Permit last = turns.getLast();

    turns.forEach(permit -> permit.request(true, false));
    last.request(true, false);

    assertEquals(CampaignLimiter.MAX_PERMITS, asked.get());
    assertTrue(first.isHeld() && first.awaitsReplies());
    assertFalse(last.isHeld() || last.awaitsReplies());
    PeerRequest question =
        new PeerRequest.PreVoteRequest(
            new RequestHeader(new Sender("a", 1, 1), 1, 1), 2, Configuration.NONE);
    first.onPreVoteResult(new Input.CallFailed("b", question), true);
    assertTrue(first.isHeld() && first.awaitsReplies() && !last.isHeld());
    first.onPreVoteResult(new Input.CallFailed("c", question), false);
    assertFalse(first.isHeld() || first.awaitsReplies());
    assertTrue(last.isHeld());
    last.release();
    last.release();
    assertFalse(last.isHeld());
  }

  @Test
  @DisplayName("of others begin when the first heartbeat of a new leader is answered")
  void afterVictory() {
    AtomicInteger asked = new AtomicInteger();
    List<CampaignLimiter.Permit> turns =
        IntStream.rangeClosed(0, CampaignLimiter.MAX_PERMITS).mapToObj(i -> turn(asked)).toList();
    turns.forEach(permit -> permit.request(true, false));
    CampaignLimiter.Permit first = turns.getFirst();

    first.onHeartbeatReply();
    first.onElected();
    first.onElected();
    assertFalse(first.isHeld());
    assertEquals(CampaignLimiter.MAX_PERMITS, asked.get());

    first.onHeartbeatReply();
    assertEquals(CampaignLimiter.MAX_PERMITS + 1, asked.get());
  }

  @Test
  @DisplayName("keep no timer from a member that was elected while it waited for its turn")
  void electedMeanwhile() {
    try (HandDrivenGroup member = new HandDrivenGroup(new NonBlockingVoteStore.Volatile())) {
      GroupDriver driver = member.driver();
      for (int other = 0; other < CampaignLimiter.MAX_PERMITS; other++) {
        SerialExecutor executor = new SerialExecutor(host, MemberLog.ofNobody());
        driver.threads.host.campaigns.new Permit(executor, PATIENT, () -> true)
            .request(true, false);
      }
      member.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE.plusNanos(2));
      assertTrue(driver.peers.areQuestionsPending());

      member.ask(member.heartbeat("b", 1));
      member.ask(member.timeoutNow("b", 1));
      member.awaitRole(Role.CANDIDATE);
      member.answer("c", PeerRequest.VoteRequest.class, Verdict.GRANTED);
      member.awaitRole(Role.LEADER);
      assertFalse(driver.peers.areQuestionsPending());
    }
  }

  @Test
  @DisplayName("begin first where this member is preferred")
  void preferredFirst() {
    List<CampaignLimiter.Permit> first = begun(CampaignLimiter.MAX_PERMITS, false);
    List<Boolean> order = new ArrayList<>();
    for (int each = 0; each < 200; each++) {
      boolean preferred = each >= 100;
      // Without a question, so that each ends at once.
      turn(() -> !order.add(preferred)).request(preferred, false);
    }

    first.getFirst().release();

    // Some others all the same, or preferred members that ask in vain would keep them waiting.
    int others = Collections.frequency(order.subList(0, 100), false);
    assertTrue(others > 0 && others < 10, order::toString);
    assertEquals(200, order.size());
  }

  private List<CampaignLimiter.Permit> begun(int count, boolean leaderIsGone) {
    List<CampaignLimiter.Permit> turns =
        Stream.generate(() -> turn(() -> true)).limit(count).toList();
    turns.forEach(permit -> permit.request(true, leaderIsGone));
    return turns;
  }

  @Test
  @DisplayName("leave the others to their preferred members while those are being elected")
  void held() {
    CampaignLimiter.Permit other = turn(() -> true);
    turn(() -> true).onPreferredElected();

    other.request(false, false);
    assertFalse(other.isHeld());
    assertTrue(begun(1, false).getFirst().isHeld());
  }

  @Test
  @DisplayName("take up the others when no preferred member was elected for an election timeout")
  void heldForAWhile() {
    AtomicInteger asked = new AtomicInteger();
    turn(asked).onPreferredElected();

    turn(ElectionSettings.DEFAULTS, () -> asked.incrementAndGet() > 0).request(false, false);

    Await.until("its turn comes", () -> asked.get() == 1);
  }

  @Test
  @DisplayName("are more at a time when a leader is gone, and still few")
  void successors() {
    long taken =
        begun(100 * CampaignLimiter.MAX_PERMITS, true).stream()
            .filter(CampaignLimiter.Permit::isHeld)
            .count();

    assertEquals(3L * CampaignLimiter.MAX_PERMITS, taken);
  }

  @Test
  @DisplayName("lose their turn at once if no question is left")
  void nothingToAsk() {
    CampaignLimiter.Permit permit = turn(() -> false);
    permit.request(true, false);
    assertFalse(permit.isHeld() || permit.awaitsReplies());
  }
}
