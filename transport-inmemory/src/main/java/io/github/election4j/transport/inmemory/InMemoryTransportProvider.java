/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.inmemory;

import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.wire.WireLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The transport named {@code inmemory}: all members of this JVM that choose it by name share one
 * network without faults. An address is any text of 1 to 512 bytes without blanks or control
 * characters. Two members cannot share an address, even if they belong to different groups. A test
 * that needs a private network or fault injection uses {@link InMemoryNetwork#transport} instead.
 *
 * <p>If no other transport is installed, a member that names no transport also gets this one, and a
 * warning is logged once in the process.
 *
 * @since 0.1
 */
public final class InMemoryTransportProvider implements TransportProvider {

  private static final InMemoryNetwork JVM_WIDE = new InMemoryNetwork(0);

  private final InMemoryNetwork network;

  /** Creates the provider; called by {@code ServiceLoader}. */
  public InMemoryTransportProvider() {
    this(JVM_WIDE);
  }

  InMemoryTransportProvider(InMemoryNetwork network) {
    this.network = network;
  }

  @Override
  public String name() {
    return "inmemory";
  }

  @Override
  public Optional<String> addressFault(String address) {
    boolean fits = address.getBytes(StandardCharsets.UTF_8).length <= WireLimits.MAX_ADDRESS_BYTES;
    boolean clean = !address.isEmpty() && address.codePoints().noneMatch(c -> c <= ' ');
    return fits && clean
        ? Optional.empty()
        : Optional.of(
            "expected any name of 1 to %d bytes without blanks"
                .formatted(WireLimits.MAX_ADDRESS_BYTES));
  }

  @Override
  public Transport open(TransportContext context) throws IOException {
    return network.open(context);
  }
}
