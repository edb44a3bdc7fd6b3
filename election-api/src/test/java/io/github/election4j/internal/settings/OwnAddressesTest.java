/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Member;
import io.github.election4j.internal.engine.ReplicaList;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("OwnAddresses")
class OwnAddressesTest {

  private static final Member LOCAL = ReplicaList.memberAt("127.0.0.1:11");
  private static final Member OTHER_PORT = ReplicaList.memberAt("127.0.0.1:12");
  private static final Member REMOTE = ReplicaList.memberAt("203.0.113.1:11");

  @Test
  @DisplayName(
      "A replica may switch only to an address of its own machine, and never from a"
          + " non-loopback address to a loopback address")
  void alternatives() {
    assertEquals(
        List.of(OTHER_PORT), OwnAddresses.alternatives(LOCAL, List.of(REMOTE, OTHER_PORT)));
    assertEquals(List.of(), OwnAddresses.alternatives(REMOTE, List.of(LOCAL)));
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1 ::1,                                  false",
    "127.0.0.1 ::1 169.254.0.1 fe80::1 203.0.113.1,  false",
    "203.0.113.1 203.0.113.1,                        false",
    "203.0.113.1 203.0.113.2,                        true",
    "203.0.113.1 2001:db8::1,                        true"
  })
  @DisplayName(
      "Loopback and link-local addresses are ignored when deciding whether a machine has several"
          + " addresses")
  void several(String literals, boolean expected) throws UnknownHostException {
    List<InetAddress> addresses = new ArrayList<>();
    for (String literal : literals.split(" ", -1)) {
      addresses.add(InetAddress.getByName(literal));
    }

    assertEquals(expected, OwnAddresses.hasSeveral(addresses));
  }

  @Test
  @DisplayName(
      "A replica first tries to bind the address that another Election instance in the same"
          + " process has already bound")
  void boundFirst() {
    OwnAddresses.onBound(OTHER_PORT);

    assertEquals(List.of(OTHER_PORT, LOCAL), OwnAddresses.boundFirst(List.of(LOCAL, OTHER_PORT)));
  }
}
