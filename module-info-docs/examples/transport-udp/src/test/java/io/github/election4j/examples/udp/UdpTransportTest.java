/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.udp;

import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TransportContract;
import java.util.Collection;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The transport over UDP keeps the contract of a transport")
class UdpTransportTest extends TransportContract {

  @Override
  protected TransportProvider provider() {
    return new UdpTransportProvider();
  }

  @Override
  protected String freshAddress() {
    return "localhost:" + FreePorts.next();
  }

  @Override
  protected String malformedAddress() {
    return "no port";
  }

  @Override
  protected Set<Evidence> reportedEvidence() {
    return Set.of();
  }

  @Override
  protected Collection<String> liveThreads() {
    return platformThreads("election-udp-");
  }

  @Override
  protected int largestMessageBytes() {
    return UdpTransport.MAX_DATAGRAM_BYTES - UdpTransport.MAX_HEADER_BYTES;
  }
}
