/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Nanos;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * While a stretched lease is still running, the leader becomes the sole voter and adds two new
 * voters. Neither of them has promised that lease.
 */
@DisplayName("A leader that is briefly the sole voter")
class BriefSoleVoterTest {

  private static final int SEEDS = 10;
  private static final long CEILING = 2 * Nanos.SECOND;
  private static final MachineSettings STRETCHING = PlayedCluster.SETTINGS.stretchingUpTo(CEILING);

  private static final class BriefSoleVoter extends PlayedCluster {
    private final boolean repeats;
    private final int voters;

    BriefSoleVoter(long seed, boolean repeats, int voters) {
      super(
          new ClusterPlan(members(4), 2, SettingsPlan.alike(4, STRETCHING), 3 * HEARTBEAT),
          Nanos.MILLISECOND,
          new SplittableRandom(seed),
          true);
      this.repeats = repeats;
      this.voters = voters;
    }

    @Override
    boolean transportsRepeat() {
      return repeats;
    }

    @Override
    boolean runsJobs() {
      return false;
    }

    @Override
    boolean isExpected(SimulatedNode node, NodeView leader) {
      return node.isRunning() && leader.cluster().configuration().names(node.id());
    }

    @Override
    public void run() {
      startAll();
      SimulatedNode leader = awaitLeader("at first");
      pass(10 * UNIT);
      leader.deliver(new Input.PromiseWanted(CEILING));
      pass(3 * CEILING);
      leader.deliver(new Input.PromiseWanted(STRETCHING.promiseNanos()));
      changeVoters(leader, List.of(leader.member()));
      changeVoters(leader, List.of(leader.member(), member(2), member(3)).subList(0, voters));
      pass(HEARTBEAT / 2);
      if (voters == 2) {
        leader.deliver(new Input.ResetRequested());
      } else {
        network().isolate(leader.index());
      }
      pass(20 * UNIT);
    }

    private void changeVoters(SimulatedNode leader, List<Member> wanted) {
      leader.deliver(new Input.MembersProposed(wanted));
      assertTrue(
          comesTrue(
              () -> leader.view().cluster().configuration().voterCount() == wanted.size(),
              2 * CEILING));
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 3", "false, 3", "true, 2", "false, 2"})
  @DisplayName(
      "Design, section 4 rules 14 and 18: the next leader waits for a lease from before the leader"
          + " was the sole voter")
  void nextLeaderWaits(boolean repeats, int voters) {
    for (long seed = 0; seed < SEEDS; seed++) {
      assertEquals(
          Optional.empty(), new BriefSoleVoter(seed, repeats, voters).violation(), "seed " + seed);
    }
  }
}
