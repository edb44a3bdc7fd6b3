/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Effect.MembersOutcome;
import io.github.election4j.core.machine.Effect.MembersProgress;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.wire.VoteRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The commands that wait for an outcome")
class PendingCommandsTest {

  private static final Member A = Member.of("a", "a");

  private final VirtualCluster cluster = VirtualCluster.of(List.of(A), TestPlan.local());
  private final VirtualMember a = cluster.member("a");

  private CompletableFuture<MembersProgress> propose(Member... members) {
    return a.driver.ask(MembersProgress.class, () -> new Input.MembersProposed(List.of(members)));
  }

  @Test
  @DisplayName("A request is not answered by an earlier change that ends just before its own step")
  void outcomeOfEarlierChange() {
    cluster.startAll();
    cluster.pass(Duration.ofSeconds(5));
    // A stored promise keeps the restarted leader from changing its members for a second.
    a.restore(
        a.disk()
            .map(old ->
                new VoteRecord(
                    old.ballot(),
                    old.configuration(),
                    Duration.ofSeconds(1).toNanos(),
                    old.incarnation(),
                    old.identity())));
    a.restart();
    CompletableFuture<MembersProgress> earlier = propose(A);
    cluster.pass(Duration.ofMillis(10));
    assertFalse(earlier.isDone());

    // The driver reports the jump in a step before the request, and that step ends the change.
    a.pause();
    CompletableFuture<MembersProgress> later = propose(A, Member.of("absent", "absent"));
    cluster.pass(Duration.ofSeconds(2));
    a.platform.jumpWallClock(Duration.ofMinutes(1).toNanos());
    a.resume();

    assertEquals(MembersOutcome.DONE, earlier.resultNow().outcome());
    assertFalse(later.isDone());
  }
}
