/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.ForeignPeerException;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A call to an address that belongs to a different member")
class ForeignPeerTest {

  @Test
  @DisplayName(
      "A call that reaches the wrong member throws a ForeignPeerException, which indicates whether"
          + " the groups differ as well")
  void distinguishesOtherMemberFromOtherGroup() throws Exception {
    Member other = Member.of("c", FreePorts.nextAddress());
    try (Node a = Node.serve("a");
        Node b = Node.serve("b");
        Transport elsewhere = Patient.transport().open(new TransportContext("else", other, 1))) {
      elsewhere.serve(b);
      ForeignPeerException stranger = met(a, Member.of("x", b.member.address()));
      assertFalse(stranger.isOfOtherGroup());
      assertEquals("member 'b' is at this address; expected member 'x'", stranger.getMessage());
      assertTrue(met(a, other).isOfOtherGroup());
    }
  }

  private static ForeignPeerException met(Node caller, Member member) {
    IOException failed = assertThrows(IOException.class, () -> caller.call(member, 1));
    return Stream.<Throwable>iterate(failed, each -> each != null, Throwable::getCause)
        .filter(ForeignPeerException.class::isInstance)
        .map(ForeignPeerException.class::cast)
        .findFirst()
        .orElseThrow();
  }
}
