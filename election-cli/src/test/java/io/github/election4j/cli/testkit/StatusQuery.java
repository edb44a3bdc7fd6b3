/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import io.github.election4j.transport.socket.SocketTransport;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import io.github.election4j.wire.Reply;
import java.io.IOException;
import java.time.Duration;

/**
 * Queries a member's status from within the test's JVM. Tests poll often, and a new process for
 * each query would use more processor time than the tested member.
 */
public final class StatusQuery {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private StatusQuery() {}

  /** Returns whether the member at {@code address} is an active leader of the default group. */
  public static boolean leads(String address) {
    try {
      Reply reply = SocketTransport.ask(address, "default", new StatusRequest(), TIMEOUT);
      return reply instanceof StatusReply status && status.active();
    } catch (IOException noAnswer) {
      return false;
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }
}
