/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Member;
import io.github.election4j.spi.ReplicaList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The addresses that a replica may take")
class OwnAddressesTest {

  private static final Member LOCAL = ReplicaList.memberAt("127.0.0.1:11");
  private static final Member OTHER_PORT = ReplicaList.memberAt("127.0.0.1:12");
  private static final Member REMOTE = ReplicaList.memberAt("203.0.113.1:11");

  @Test
  @DisplayName("are those of this machine, and on loopback only for a replica that is there")
  void alternatives() {
    assertEquals(
        List.of(OTHER_PORT), OwnAddresses.alternatives(LOCAL, List.of(REMOTE, OTHER_PORT)));
    assertEquals(List.of(), OwnAddresses.alternatives(REMOTE, List.of(LOCAL)));
  }

  @Test
  @DisplayName("begin with the one that another election of the process has taken")
  void boundFirst() {
    OwnAddresses.onBound(OTHER_PORT);

    assertEquals(List.of(OTHER_PORT, LOCAL), OwnAddresses.boundFirst(List.of(LOCAL, OTHER_PORT)));
  }
}
