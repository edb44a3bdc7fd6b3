/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.VoteRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Member a leads term 1 and confirms its members, while b leads term 2 and has a request. */
@DisplayName("The check of membership requests")
class MemberRequestsTest {

  private static final int A = 0;
  private static final int B = 1;
  private static final List<Member> OLD = members("a", "b");
  private static final List<Member> HALFWAY = members("a2", "b");
  private static final List<Member> WANTED = members("a2", "b2");

  private final MemberRequests requests = new MemberRequests(new Roster(OLD));

  @Test
  @DisplayName("A new leader's request may take effect after the former leader's success")
  void allowsHeldRequest() {
    secondLeaderIsAsked();
    firstLeaderConfirms();

    assertEquals(Optional.empty(), secondLeaderWrites(1, OLD, HALFWAY));
  }

  @Test
  @DisplayName("The check detects a former leader's success after the members have changed")
  void seesOutdatedSuccess() {
    secondLeaderIsAsked();
    assertEquals(Optional.empty(), secondLeaderWrites(1, OLD, HALFWAY));
    firstLeaderConfirms();

    assertEquals(Optional.of(Invariant.DONE_STAYS_DONE), secondLeaderWrites(2, HALFWAY, WANTED));
  }

  private void secondLeaderIsAsked() {
    Effect newTerm = persist(configuration(2, 1, OLD));
    step(B, 2, configuration(1, 1, OLD), new Input.TimerFired(), newTerm);
    step(B, 2, configuration(2, 1, OLD), new Input.MembersProposed(WANTED));
  }

  private void firstLeaderConfirms() {
    Effect done = new Effect.MembersProgress(Effect.MembersOutcome.DONE, "");
    step(A, 1, configuration(1, 1, OLD), new Input.MembersProposed(OLD), done);
  }

  private Optional<Invariant> secondLeaderWrites(long version, List<Member> from, List<Member> to) {
    Effect write = persist(configuration(2, version + 1, to));
    return Violation.of(
            () -> step(B, 2, configuration(2, version, from), new Input.TimerFired(), write))
        .map(Violation::invariant);
  }

  private void step(int node, long term, Configuration inForce, Input input, Effect... effects) {
    NodeView.Cluster cluster = new NodeView.Cluster(inForce, Optional.empty());
    NodeView view = new NodeView(Role.LEADER, term, Optional.empty(), Lease.NONE, cluster);
    requests.stepped(node, new Step(input, List.of(effects), view, view, 0));
  }

  private static Effect persist(Configuration configuration) {
    VoteRecord.Ballot ballot = new VoteRecord.Ballot(2, Optional.of("b"));
    return new Effect.Persist(new VoteRecord(ballot, configuration, 0, 1, 3));
  }

  private static Configuration configuration(long term, long version, List<Member> members) {
    return Configurations.bootstrap(members).withId(new ConfigurationId(term, version));
  }

  private static List<Member> members(String addressOfA, String addressOfB) {
    return List.of(Member.of("a", addressOfA), Member.of("b", addressOfB));
  }
}
