/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import io.github.election4j.transport.inmemory.ManualElection;
import org.apache.commons.logging.LogFactory;

/**
 * The bean of {@code election.enabled=false} and of a training run. It has no port, so it cannot
 * vote. Nothing grants it the leadership, so it does not lead even after {@code eligible(true)}.
 */
final class DisabledMember {

  private static final String ID = "disabled";

  private DisabledMember() {}

  static Election create() {
    LogFactory.getLog(DisabledMember.class)
        .info(
            "This process neither votes nor leads, because election.enabled is false or this is a"
                + " training run.");
    Election election = new ManualElection(ID);
    election.eligible(false);
    return election;
  }

  static boolean is(Election election) {
    return election instanceof ManualElection && election.status().memberId().equals(ID);
  }
}
