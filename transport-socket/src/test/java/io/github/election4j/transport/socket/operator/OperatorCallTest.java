/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.operator;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An operator without TLS")
class OperatorCallTest {

  private final AtomicLong nowNanos = new AtomicLong();

  @ParameterizedTest
  @CsvSource({"0, false, 1", "1, false, 2", "9, false, 4", "1, true, 2"})
  @DisplayName(
      "Without TLS, an operator's client retries a refused handshake only if the"
          + " handshake was slow, and makes at most four attempts")
  void repeatsSlowHandshake(int slow, boolean silently, int attempts) throws Exception {
    try (ServerSocket member = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(new FutureTask<>(() -> refuseAll(member, slow, silently), true));
      OperatorCall call =
          new OperatorCall(
              "127.0.0.1:" + member.getLocalPort(),
              Optional.empty(),
              Hello.ofOperator("default"),
              Optional.empty(),
              Deadline.after(nowNanos::get, Duration.ofMinutes(2)));
      String reason =
          assertThrows(IOException.class, () -> call.await(new StatusRequest())).toString();
      assertTrue(reason.contains("attempt " + attempts), reason);
    }
  }

  /**
   * Each of the first {@code slow} handshakes takes two seconds, and ends without a refusal if
   * {@code silently} is true.
   */
  private void refuseAll(ServerSocket member, int slow, boolean silently) {
    for (int attempt = 1; true; attempt++) {
      try (Socket socket = member.accept()) {
        var _ = OperatorCall.read(socket, Hello.MAX_BYTES);
        nowNanos.addAndGet(attempt <= slow ? Duration.ofSeconds(2).toNanos() : 0);
        if (attempt > slow || !silently) {
          socket.getOutputStream().write(Frame.refused(0, "attempt " + attempt).toBytes());
        }
      } catch (IOException closed) {
        return;
      }
    }
  }
}
