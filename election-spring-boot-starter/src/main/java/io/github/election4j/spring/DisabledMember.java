/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import io.github.election4j.transport.inmemory.ManualElection;
import java.util.Optional;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;

/**
 * The bean of {@code election.enabled=false} and of a training run. It has no port, so it cannot
 * vote. Nothing grants it the leadership, so it does not lead even after {@code eligible(true)}.
 */
final class DisabledMember {

  private DisabledMember() {}

  static Election create() {
    LogFactory.getLog(DisabledMember.class)
        .info(
            "This process neither votes nor leads, because election.enabled is false or this is a"
                + " training run.");
    Election election = new ManualElection("disabled");
    election.eligible(false);
    return election;
  }

  /** Returns whether the starter has created {@code election} as the member that is disabled. */
  static boolean is(Election election, BeanFactory beans) {
    return beans.getBeanProvider(ElectionAutoConfiguration.class).stream()
        .anyMatch(configuration -> configuration.disabledMember().equals(Optional.of(election)));
  }
}
