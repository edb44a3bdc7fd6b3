/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.internal.engine.ReplicaList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("ReplicaIds")
class ReplicaIdsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[fd09:0:0:0:0:0:0:11]:7400",
        "[2001:db8:aaaa:bbbb:cccc:dddd:eeee:ffff]:65535",
        "[fd09::]:1",
        "[::1]:7400",
        "[::ffff:10.0.0.1]:7400",
        "10.0.0.1:7400"
      })
  @DisplayName(
      "ReplicaIds.asAddresses() replaces each replica id in a message with the replica's address")
  void showsAddresses(String address) {
    String text = "member=%1$s follows '%1$s'. Voters: %1$s,%1$s.";

    assertEquals(
        text.formatted(address),
        ReplicaIds.asAddresses(text.formatted(ReplicaList.memberAt(address).id())));
  }

  @Test
  @DisplayName("ReplicaIds.asAddresses() does not change a string that only resembles a replica id")
  void keepsOtherIds() {
    assertEquals("fd09::11-:7400-00000000", ReplicaIds.asAddresses("fd09::11-:7400-00000000"));
  }
}
