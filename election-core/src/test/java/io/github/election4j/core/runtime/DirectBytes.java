/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.spi.ByteTransport;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Calls the handler at an address directly, as the caller that the test has set. */
final class DirectBytes implements ByteTransport {
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private final String name = "direct" + NUMBERS.incrementAndGet();
  final Map<String, Handler> handlers = new ConcurrentHashMap<>();
  volatile Caller caller = Caller.at("somewhere");

  @Override
  public String name() {
    return name;
  }

  @Override
  public int maxMessageBytes() {
    return MIN_MESSAGE_BYTES;
  }

  @Override
  public byte[] call(String address, byte[] request, Duration timeout) {
    return handlers.getOrDefault(address, (bytes, from) -> null).handle(request, caller);
  }

  @Override
  public AutoCloseable serve(String address, Handler handler) {
    handlers.put(address, handler);
    return () -> handlers.remove(address);
  }
}
