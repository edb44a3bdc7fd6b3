/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.app;

import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A transport of the application's own: members of one process call each other directly. */
public final class DirectTransportProvider implements TransportProvider {

  private static final Map<String, DirectTransport> OPEN = new ConcurrentHashMap<>();

  /** Made by {@code ServiceLoader}. */
  public DirectTransportProvider() {}

  @Override
  public String name() {
    return "direct";
  }

  @Override
  public Optional<String> addressFault(String address) {
    return address.isBlank() ? Optional.of("expected a word") : Optional.empty();
  }

  @Override
  public Transport open(TransportContext context) throws IOException {
    DirectTransport transport = new DirectTransport(context.self(), OPEN);
    if (OPEN.putIfAbsent(context.self().address(), transport) != null) {
      throw new IOException("'%s' is taken; choose another".formatted(context.self().address()));
    }
    return transport;
  }
}
