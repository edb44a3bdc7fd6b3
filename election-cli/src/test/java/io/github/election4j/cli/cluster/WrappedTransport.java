/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiFunction;

/** A transport provider that lets a test wrap or observe the transport of each member. */
record WrappedTransport(
    TransportProvider provider, BiFunction<String, Transport, Transport> wrapping)
    implements TransportProvider {

  @Override
  public String name() {
    return provider.name();
  }

  @Override
  public Optional<String> addressFault(String address) {
    return provider.addressFault(address);
  }

  @Override
  public Transport open(TransportContext context) throws IOException {
    return wrapping.apply(context.self().id(), provider.open(context));
  }
}
