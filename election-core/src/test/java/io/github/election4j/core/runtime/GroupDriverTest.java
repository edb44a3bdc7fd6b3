/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionEvent.LeadershipGained;
import io.github.election4j.ElectionEvent.LeadershipLost;
import io.github.election4j.ElectionEvent.Stopped;
import io.github.election4j.Role;
import io.github.election4j.core.driver.DriverParts;
import io.github.election4j.testkit.Await;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Verdict;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A leader's handling of pauses and errors")
class GroupDriverTest {

  private final HandDrivenGroup member = new HandDrivenGroup(new TestStore());

  @BeforeEach
  void lead() {
    member.lead();
  }

  @AfterEach
  void end() {
    member.close();
  }

  private <E extends ElectionEvent> E only(Class<E> kind) {
    member.awaitEvent(kind);
    assertEquals(1, member.recorder.events(kind).size(), member.recorder::toString);
    return member.recorder.events(kind).getFirst();
  }

  private void assertFailed(String why) {
    assertEquals(Role.FAILED, member.role());
    assertTrue(member.parts().blocking().endedException().getMessage().contains(why), why);
    assertTrue(only(Stopped.class).failure().isPresent());
    assertTrue(only(LeadershipLost.class).term() > 0);
  }

  @Test
  @DisplayName("A leader gives up its leadership when it detects that the machine was suspended")
  void suspension() {
    member.suspend();
    assertTrue(only(LeadershipLost.class).reason().contains("wall clock"));
    member.lead();
    Await.until("it leads again", () -> member.role() == Role.LEADER);
  }

  @Test
  @DisplayName(
      "After a process pause, LeadershipLost records when the lease expired, not when the expiry"
          + " was detected")
  void momentOfLoss() {
    member.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE.multipliedBy(6));
    member.awaitEvent(LeadershipLost.class);
    Instant lost = member.recorder.moment(LeadershipLost.class);
    Instant gained = member.recorder.moment(LeadershipGained.class);
    assertTrue(
        lost.isBefore(gained.plus(HandDrivenGroup.LONGER_THAN_THE_LEASE)),
        () -> "gained at %s, lost at %s".formatted(gained, lost));
  }

  @Test
  @DisplayName(
      "A leader steps down if another thread sees the lease as expired before the renewal is"
          + " published")
  void renewalAfterSeenExpiry() {
    member.pass(HandDrivenGroup.HEARTBEAT);
    Duration left = Duration.ofNanos(member.view().remainingNanos(member.nanoTime()));
    member.passUnnoticed(left);
    assertFalse(member.parts().driver().lease().isActive());

    // The earlier time stands for a step that has read the clock before the pause.
    member.passUnnoticed(left.negated());
    member.answer("b", Heartbeat.class, Verdict.GRANTED);
    member.passUnnoticed(left);

    assertFalse(member.parts().driver().lease().isActive());
    assertTrue(only(LeadershipLost.class).reason().contains("lease expired"));
    assertEquals(Role.FOLLOWER, member.role());
  }

  @Test
  @DisplayName(
      "A leader fails if a full heap prevents its state machine from running for several lease"
          + " durations")
  void fullHeap() {
    member.platform().fillHeap();
    member.passUnnoticed(
        HandDrivenGroup.LONGER_THAN_THE_LEASE.multipliedBy(DriverParts.STALL_LEASES + 1));
    member.platform().tick();
    assertFailed("heap is full");
  }

  @Test
  @DisplayName(
      "An unexpected Error while running the state machine makes the member fail, and is not"
          + " propagated to the calling thread")
  void error() {
    member.platform().failNextReading(new AssertionError("a fault on purpose"));
    member.pass(Duration.ZERO);
    assertFailed("a fault on purpose");
    member.pass(Duration.ZERO);
    assertEquals(Role.FAILED, member.role());
  }

  @Test
  @DisplayName(
      "If the periodic check ends a member whose step has thrown, it does not blame the heap")
  void checkOvertakesError() {
    member
        .platform()
        .failNextReading(
            new AssertionError("a fault on purpose") {
              private static final long serialVersionUID = 1L;

              // The driver reads the message before it publishes the failure.
              @Override
              public String getMessage() {
                if (member.role() != Role.FAILED) {
                  member.platform().tick();
                }
                return "a fault on purpose";
              }
            });
    member.pass(Duration.ZERO);
    assertFailed("internal error; see the log");
  }
}
