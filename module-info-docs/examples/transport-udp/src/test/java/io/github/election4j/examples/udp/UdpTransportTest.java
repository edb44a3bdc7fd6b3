/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.udp;

import io.github.election4j.spi.ByteTransport;
import io.github.election4j.testkit.ByteTransportContract;
import io.github.election4j.testkit.FreePorts;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The ByteTransport contract, applied to the UDP example transport")
class UdpTransportTest extends ByteTransportContract {

  @Override
  protected ByteTransport newTransport() {
    return new UdpTransport();
  }

  @Override
  protected String freshAddress() {
    return FreePorts.nextAddress();
  }
}
