/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.adapter;

import io.github.election4j.spi.ByteTransport;
import io.github.election4j.testkit.ByteTransportContract;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The ByteTransport contract, applied to a minimal map-based transport")
class MapTransportTest extends ByteTransportContract {

  private final MapTransport transport = new MapTransport(ByteTransport.MIN_MESSAGE_BYTES);

  @Override
  protected ByteTransport newTransport() {
    return transport;
  }

  @Override
  protected String freshAddress() {
    return MapTransport.freshAddress();
  }
}
