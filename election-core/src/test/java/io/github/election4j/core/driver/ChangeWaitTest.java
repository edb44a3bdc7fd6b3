/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.testkit.TestPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Only "a" can lead at first, because the other members start with priority 0. */
@DisplayName("What an unfinished membership change waits for")
class ChangeWaitTest {

  private static final Member A = Member.of("a", "a");
  private static final Member B = Member.of("b", "b").withPriority(0);
  private static final Member C = Member.of("c", "c").withPriority(0);

  private final VirtualCluster cluster = VirtualCluster.of(List.of(A, B, C), TestPlan.local());

  @BeforeEach
  void elect() {
    cluster.startAll();
    cluster.pass(Duration.ofSeconds(20));
  }

  private void request(Member... wanted) {
    cluster.member("a").submit(new Input.MembersProposed(List.of(wanted)));
  }

  private void assertWaitsFor(String expected) {
    assertEquals(Optional.of(expected), cluster.member("a").driver.changeWait());
  }

  private void settle() {
    cluster.pass(Duration.ofSeconds(5));
  }

  @Test
  @DisplayName("A step waits for a quorum to confirm it, and a finished change waits for nothing")
  void confirmation() {
    request(A.withPriority(2), B, C);
    assertWaitsFor(
        "a quorum to confirm the current configuration; not confirmed by 'b' at b, 'c' at c");

    settle();

    assertEquals(Optional.empty(), cluster.member("a").driver.changeWait());
  }

  @Test
  @DisplayName("A leader that is to become a witness names each successor, and what it lacks")
  void successor() {
    cluster.crash("c");
    settle();

    request(A.withPriority(0), B.withPriority(1), C.withPriority(1));
    settle();

    assertWaitsFor(
        "a successor, because the leader cannot lead in the requested configuration; no reply from"
            + " 'c' at c; not eligible: 'b' at b. If such a member was started with priority 0,"
            + " restart it with a higher priority");
  }

  @Test
  @DisplayName("An addition names the new voter that does not reply")
  void newVoter() {
    Member d = Member.of("d", "far");
    cluster.join(d);
    cluster.crash("d");

    request(A, B, C, d);
    settle();

    assertWaitsFor(
        "a reply from 'd' at far, because a member becomes a voter only after it has replied");
  }

  @Test
  @DisplayName("After the leader was the only voter, the third voter waits for one lease")
  void soleVoter() {
    request(A, B.asObserver(), C.asObserver());
    settle();

    request(A, B, C);
    cluster.pass(Duration.ofMillis(20));

    assertWaitsFor("one lease to pass, because the leader was the only voter");
  }

  @Test
  @DisplayName("A move names the third voter that it needs")
  void move() {
    cluster.crash("c");
    settle();

    request(A, Member.of("b", "far").withPriority(0), C);
    settle();

    assertWaitsFor("a reply from 'c' at c, so that the other voters are a quorum while 'b' moves");
  }

  @Test
  @DisplayName("A removal names the remaining voter that it needs")
  void removal() {
    cluster.crash("c");
    settle();

    request(A, C);
    settle();

    assertWaitsFor(
        "a reply from 'c' at c, so that the other voters are a quorum when 'b' loses its vote");
  }
}
