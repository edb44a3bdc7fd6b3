/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import io.github.election4j.spi.RequestHandler;
import io.github.election4j.wire.Envelope;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** A handler that refuses all envelopes, so that a test of requests can pass a lambda. */
@FunctionalInterface
public interface RequestsOnly extends RequestHandler {

  /** The result of {@code exchange} for a handler or a transport of a test without jobs. */
  static CompletableFuture<Envelope> refusal() {
    return CompletableFuture.failedFuture(new IOException("this test expects no envelope"));
  }

  @Override
  default CompletableFuture<Envelope> exchange(Envelope request, Origin origin) {
    return refusal();
  }
}
