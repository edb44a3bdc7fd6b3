/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Leader;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.wire.Configuration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A membership change that a leader has passed to its successor")
class ProposalTest {

  @ParameterizedTest
  @CsvSource({"b, 8, false", "c, 8, true", "b, 9, true", "a, 7, false"})
  @DisplayName(
      "A membership change passed to a successor is abandoned if another member wins the next"
          + " term, or if a later term has a leader")
  void abandoned(String leader, long term, boolean abandoned) {
    NodeView view =
        new NodeView(
            Role.FOLLOWER,
            term,
            Optional.of(new Leader(leader, "somewhere", term)),
            Lease.NONE,
            new NodeView.Cluster(Configuration.NONE, Optional.empty()));
    assertEquals(abandoned, MembersCommand.isAbandoned(Optional.of("b"), 7, view));
  }
}
