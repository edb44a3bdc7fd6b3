/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.judge.Violation.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The safety checker")
class SafetyCheckerTest {

  private static final Incarnation A = new Incarnation("a", 0);
  private static final Incarnation B = new Incarnation("b", 0);
  private static final Incarnation RESTARTED_A = new Incarnation("a", 1_000);

  private final History history = new History(List.of("g", "h"));

  @Test
  @DisplayName(
      "The safety checker accepts consecutive leaderships, and overlapping leaderships of"
          + " different groups")
  void succession() {
    active(A, 1, 100, 101, 50);
    elected(B, 2, 140, "b", "c");
    active(B, 2, 150, 151, 50);
    report(A, new Report.Active("h", 1, 160, 161, 50));
    assertFinds();
    assertEquals(3, history.leaderships());
  }

  @Test
  @DisplayName(
      "The safety checker detects two active leaders, regardless of the order in which their"
          + " reports arrive")
  void overlap() {
    active(B, 2, 150, 151, 50);
    active(A, 1, 100, 101, 50);
    active(A, 1, 152, 153, 1);
    assertFinds(Kind.TWO_ACTIVE);
  }

  @Test
  @DisplayName(
      "The safety checker does not report a violation if a process was paused while checking"
          + " whether it is the leader")
  void pausedSample() {
    active(A, 1, 100, 900, 50);
    elected(B, 2, 20, "b", "c");
    active(B, 2, 20, 500, 50);
    assertFinds();
  }

  @Test
  @DisplayName(
      "The safety checker detects that the leaders of terms 1 and 3 overlap, even if the only"
          + " sample from term 2 spans a pause")
  void overlapAcrossTerm() {
    active(A, 1, 200, 201, 1);
    active(B, 2, 100, 900, 1);
    active(B, 3, 150, 151, 1);
    assertFinds(Kind.TWO_ACTIVE);
  }

  @Test
  @DisplayName(
      "The safety checker detects a lease that is still valid after the next leader has become"
          + " active")
  void leaseTooLong() {
    leaseIntoNextLeadership("b", "c");
    assertFinds(Kind.LEASE_TOO_LONG);
  }

  @Test
  @DisplayName(
      "The safety checker treats a leader's lease as ended once the leader has voted for its"
          + " successor")
  void leaseEndedByVote() {
    leaseIntoNextLeadership("a", "b");
    assertFinds();
  }

  @Test
  @DisplayName(
      "The safety checker treats a lease as ended by a hand-over, but only for the terms that the"
          + " hand-over report covers")
  void leaseEndedByHandOver() {
    leaseIntoNextLeadership("b", "c");
    report(A, new Report.HandOver("g", 1, Long.MAX_VALUE));
    assertFinds();
    report(A, new Report.HandOver("g", 1, 2));
    assertFinds(Kind.LEASE_TOO_LONG);
  }

  @Test
  @DisplayName(
      "The safety checker detects two leaders in the same term, even if neither leader was active")
  void twoLeadersInTerm() {
    elected(A, 1, 100, "a", "c");
    elected(B, 1, 900, "b", "c");
    assertFinds(Kind.TWO_LEADERS_IN_TERM);
  }

  @Test
  @DisplayName(
      "The safety checker detects a member that is leader again in the same term after a restart")
  void termLedTwice() {
    active(A, 1, 100, 101, 50);
    active(RESTARTED_A, 1, 1_100, 1_101, 50);
    assertFinds(Kind.TWO_LEADERS_IN_TERM);
  }

  @Test
  @DisplayName("The safety checker detects a running process whose term decreases")
  void termGoesBack() {
    report(A, new Report.RoleChanged("g", 5));
    report(A, new Report.RoleChanged("g", 4));
    assertFinds(Kind.TERM_WENT_BACK);
  }

  @Test
  @DisplayName("The safety checker detects a vote that was lost in a restart")
  void voteLost() {
    elected(B, 5, 100, "a", "b");
    report(RESTARTED_A, new Report.Started("g", 4));
    assertFinds(Kind.TERM_WENT_BACK);
  }

  @Test
  @DisplayName(
      "The safety checker allows a member to restart with a lower term if the higher term may not"
          + " have been persisted")
  void unwrittenTermLost() {
    report(A, new Report.RoleChanged("g", 5));
    report(RESTARTED_A, new Report.Started("g", 4));
    elected(B, 6, 1_100, "a", "b");
    assertFinds();
  }

  @Test
  @DisplayName("The safety checker reports a member that has failed")
  void memberFailed() {
    report(A, new Report.Failed("g"));
    assertFinds(Kind.MEMBER_FAILED);
  }

  private void leaseIntoNextLeadership(String... voters) {
    active(A, 3, 100, 101, 60);
    elected(B, 4, 140, voters);
    active(B, 4, 150, 151, 50);
  }

  private void active(Incarnation source, long term, long before, long after, long remaining) {
    report(source, new Report.Active("g", term, before, after, remaining));
  }

  private void elected(Incarnation source, long term, long by, String... voters) {
    report(source, new Report.Elected("g", term, by, List.of(voters)));
  }

  /** Through the text form, as from a process. */
  private void report(Incarnation source, Report report) {
    assertEquals(Optional.of(report), Report.parse(report.format()));
    history.add(source, report);
  }

  private void assertFinds(Kind... kinds) {
    assertEquals(List.of(kinds), history.violations().stream().map(Violation::kind).toList());
  }
}
