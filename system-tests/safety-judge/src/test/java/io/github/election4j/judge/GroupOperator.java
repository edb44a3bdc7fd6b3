/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.Member;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Carries out the judge's commands on one election of a member process. */
final class GroupOperator {

  /**
   * Outlasts stretched times: after a hand-over that times out, no lease of the member is checked.
   */
  private static final Duration CALL_TIMEOUT = Stretching.CEILING.multipliedBy(5);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);

  private final String group;
  private final Election election;
  private final AtomicBoolean handingOver = new AtomicBoolean();
  private Optional<Thread> updater = Optional.empty();

  GroupOperator(String group, Election election) {
    this.group = group;
    this.election = election;
  }

  /**
   * Calls {@code updateMembers} whenever this member leads, until one call succeeds or the next
   * list comes. The judge sends the list to all members, so a change survives a failover.
   */
  void setMembers(long version, List<Member> members) throws InterruptedException {
    if (updater.isPresent()) {
      updater.get().interrupt();
      updater.get().join();
    }
    // A leader that removes itself would hand over without a Report.HandOver.
    String self = election.status().memberId();
    if (members.stream().anyMatch(member -> member.id().equals(self) && member.voter())) {
      updater = Optional.of(Thread.startVirtualThread(() -> update(version, members)));
    }
  }

  private void update(long version, List<Member> members) {
    try {
      while (!election.isLeader() || !tryUpdate(members)) {
        Time.pass(RETRY_INTERVAL);
      }
      new Report.Confirmed(group, version).send();
    } catch (InterruptedException | IllegalStateException ended) {
      // The next list has come, or the member is closed or has reported its failure.
    }
  }

  private boolean tryUpdate(List<Member> members) throws InterruptedException {
    try {
      election.updateMembers(members, CALL_TIMEOUT);
      return true;
    } catch (ElectionException | TimeoutException failed) {
      MemberMain.log(group, "updateMembers: " + failed);
      return false;
    }
  }

  /** If this member leads, hands over to {@code successor}, or else to the best one. */
  void handOver(Optional<String> successor) {
    if (election.isLeader() && handingOver.compareAndSet(false, true)) {
      Thread.startVirtualThread(() -> runHandOver(successor));
    }
  }

  private void runHandOver(Optional<String> successor) {
    long fromTerm = announceHandOver();
    try {
      if (successor.isPresent()) {
        election.transferTo(successor.get(), CALL_TIMEOUT);
      } else {
        election.resign(CALL_TIMEOUT);
      }
    } catch (ElectionException refused) {
      MemberMain.log(group, "hand-over: " + refused);
    } catch (TimeoutException | InterruptedException | IllegalStateException failed) {
      // The command may still be waiting in the member, so the reported range stays open.
      MemberMain.log(group, "hand-over: " + failed);
      return;
    } finally {
      handingOver.set(false);
    }
    new Report.HandOver(group, fromTerm, election.status().term()).send();
  }

  /** Reports that any lease from the current term on may be released, and returns that term. */
  long announceHandOver() {
    long term = election.status().term();
    new Report.HandOver(group, term, Long.MAX_VALUE).send();
    return term;
  }
}
