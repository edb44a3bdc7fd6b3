/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.wire.Configuration;
import java.util.List;

/** Who takes part in a run. */
public record ClusterPlan(
    List<Member> members, int founders, SettingsPlan settings, long rpcTimeoutNanos) {

  int size() {
    return members.size();
  }

  public Configuration firstConfiguration(int index) {
    return index < founders
        ? Configurations.bootstrap(members.subList(0, founders))
        : Configuration.NONE;
  }

  /** The longest election timeout of any node: the unit of runs, faults and bounds. */
  long maxElectionNanos() {
    return settings.maxElectionNanos();
  }

  /** The shortest heartbeat interval of any node: how closely a run is looked at. */
  long heartbeatNanos() {
    return settings.shortestHeartbeatNanos();
  }
}
