/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.adapter;

import io.github.election4j.spi.ByteTransport;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.Speaker;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.TransportContract;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;

@DisplayName(
    "The Transport contract, applied to the ByteTransport adapter with the smallest message limit")
class ByteAdapterContractTest extends TransportContract {

  private final MapTransport transport = new MapTransport(ByteTransport.MIN_MESSAGE_BYTES);

  @Override
  protected TransportProvider provider() {
    return transport;
  }

  @Override
  protected String freshAddress() {
    return MapTransport.freshAddress();
  }

  @Override
  protected String malformedAddress() {
    return "two words";
  }

  @Override
  protected Set<Evidence> reportedEvidence() {
    return Set.of();
  }

  /**
   * The adapter starts threads only for calls, and {@code ByteAdapterTest} checks those threads.
   */
  @Override
  protected Collection<String> liveThreads() {
    return List.of();
  }

  @Override
  protected Speaker speaker(String memberId) {
    return new Speaker.Untold();
  }

  @Override
  protected boolean seesLoopback() {
    return false;
  }

  @Override
  protected int largestMessageBytes() {
    return ByteTransport.MIN_MESSAGE_BYTES;
  }
}
