/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.adapter;

import io.github.election4j.spi.ByteTransport;
import java.net.BindException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A transport that looks up an address's handler in a map, and calls the handler directly. Each map
 * gets a unique transport name.
 */
record MapTransport(String name, Map<String, Handler> network, int maxMessageBytes)
    implements ByteTransport {

  private static final AtomicInteger NUMBERS = new AtomicInteger();

  MapTransport(int maxMessageBytes) {
    this("map" + NUMBERS.incrementAndGet(), new ConcurrentHashMap<>(), maxMessageBytes);
  }

  static String freshAddress() {
    return "address" + NUMBERS.incrementAndGet();
  }

  @Override
  public Optional<String> addressFault(String address) {
    return address.contains(" ") ? Optional.of("expected no blank") : Optional.empty();
  }

  @Override
  public byte[] call(String address, byte[] request, Duration timeout) throws Exception {
    Handler handler = network.get(address);
    if (handler == null) {
      throw new ConnectException("nobody serves " + address);
    }
    FutureTask<byte[]> reply = new FutureTask<>(() -> handler.handle(request));
    Thread.startVirtualThread(reply);
    return reply.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public AutoCloseable serve(String address, Handler handler) throws BindException {
    if (network.putIfAbsent(address, handler) != null) {
      throw new BindException("in use");
    }
    return () -> network.remove(address);
  }
}
