/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.testkit.RequestsOnly;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The transport of a replica that moves to another address")
class ReplaceableTransportTest {

  private static final String EXPIRY = "certificate-expires-epoch-seconds";

  private static NonBlockingTransport with(AtomicLong accepted, long expiry) {
    return new PlayedPeers() {
      @Override
      void onSent(Sent call) {}

      @Override
      public Map<String, Long> counters() {
        return Map.of("connections-accepted", accepted.get(), EXPIRY, expiry);
      }
    };
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName(
      "Each event of both transports counts once, even if they share their counters, and the"
          + " certificate's expiry is the new one's")
  void counters(boolean areShared) {
    AtomicLong first = new AtomicLong(3);
    AtomicLong second = areShared ? first : new AtomicLong();
    ReplaceableTransport transport =
        new ReplaceableTransport(with(first, 1_000), any -> with(first, 0));

    transport.replace(
        with(second, 1_001),
        (RequestsOnly)
            (request, origin) -> {
              throw new AssertionError("no request is sent");
            });
    second.addAndGet(4);

    assertEquals(Map.of("connections-accepted", 7L, EXPIRY, 1_001L), transport.counters());
  }
}
