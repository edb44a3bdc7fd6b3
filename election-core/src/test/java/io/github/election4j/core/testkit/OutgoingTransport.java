/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.testkit;

import io.github.election4j.Member;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.time.Duration;

/**
 * The sending half of a transport in virtual time. The test passes incoming requests to the driver
 * itself, and a blocking call would stop the {@link Timeline}.
 */
public interface OutgoingTransport extends NonBlockingTransport {

  @Override
  default void serve(RequestHandler requests) {
    throw new IllegalStateException("requests are given to the driver itself");
  }

  @Override
  default Reply call(Member member, Request request, Duration timeout) {
    throw new IllegalStateException("this transport does not block");
  }

  @Override
  default void close() {}
}
