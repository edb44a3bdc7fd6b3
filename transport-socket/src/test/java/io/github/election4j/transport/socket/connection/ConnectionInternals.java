/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.testkit.Await;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.io.NioInternals;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lets tests of other packages observe and break connections. */
public final class ConnectionInternals {

  public static final int MAX_CALLS_PER_BEAT = RepeatedCalls.MAX_CALLS_PER_BEAT;

  private ConnectionInternals() {}

  /** Ends all connects of a loop as refused, and returns their number. On the loop. */
  public static int refuseConnects(EventLoop loop) {
    List<OutboundConnection> connections = NioInternals.handlers(loop, OutboundConnection.class);
    connections.forEach(each -> each.close(new ConnectException("Connection refused")));
    return connections.size();
  }

  /**
   * Dials a member with a connection that throws an {@code Error}: before it sends a hello, or at
   * the answer. The result completes when that connection is closed.
   */
  public static CompletableFuture<IOException> dialBroken(
      ConnectionContext context, InetSocketAddress member, Hello hello, boolean beforeHello)
      throws IOException {
    CompletableFuture<IOException> closed = new CompletableFuture<>();
    Address address = Address.parse(Address.text(member));
    Connection broken =
        new Connection(context, context.loop().openChannel(), Optional.of(address)) {
          @Override
          void onReadyForHello() {
            if (beforeHello) {
              throw new StackOverflowError("for the test");
            }
            send(hello.toFrame(0));
          }

          @Override
          void onFrame(Frame frame) {
            throw new StackOverflowError("for the test");
          }

          @Override
          void onClosed(IOException reason) {
            closed.complete(reason);
          }

          @Override
          boolean closeNextStream(IOException reason, boolean byPeer) {
            return false;
          }
        };
    context
        .loop()
        .execute(() -> broken.dial(member, Deadline.after(context.loop(), Await.TIMEOUT)));
    return closed;
  }
}
