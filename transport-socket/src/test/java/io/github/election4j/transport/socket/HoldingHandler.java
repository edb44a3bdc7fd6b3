/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.util.ArrayDeque;
import java.util.Queue;

/** Leaves each request unanswered without blocking, as a handler on a virtual network must. */
final class HoldingHandler implements RequestsOnly {

  final Queue<Answer> answers = new ArrayDeque<>();

  @Override
  public Reply handle(Request request, Origin origin) {
    throw new IllegalStateException("the transport must call receive()");
  }

  @Override
  public void receive(Request request, Origin origin, Answer answer) {
    answers.add(answer);
  }
}
