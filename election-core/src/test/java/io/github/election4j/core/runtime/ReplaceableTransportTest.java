/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.spi.NonBlockingTransport;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The transport of a replica that moves to another address")
class ReplaceableTransportTest {

  private static final String EXPIRY = "certificate-expires-epoch-seconds";

  private static NonBlockingTransport with(long accepted, long expiry) {
    return new PlayedPeers() {
      @Override
      void onSent(Sent call) {}

      @Override
      public Map<String, Long> counters() {
        return Map.of("connections-accepted", accepted, EXPIRY, expiry);
      }
    };
  }

  @Test
  @DisplayName(
      "The counts of both transports are added, but the certificate's expiry is the new one's")
  void counters() {
    ReplaceableTransport transport = ReplaceableTransport.of(with(3, 1_000), any -> with(0, 0));

    transport.replace(
        with(4, 1_001),
        (request, origin) -> {
          throw new AssertionError("no request is sent");
        });

    assertEquals(Map.of("connections-accepted", 7L, EXPIRY, 1_001L), transport.counters());
  }
}
