/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.Member;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.transport.socket.wiring.Endpoint;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@Tag("thorough")
@DisplayName("The Transport contract, applied to a port that ten groups share")
class SharedPortContractTest extends SocketTransportContractTest {

  private static final int NEIGHBOURS = 9;

  @Override
  Transport inProcess(Endpoint endpoint, TransportContext context) throws IOException {
    List<Node> neighbours = new ArrayList<>();
    for (int group = 0; group < NEIGHBOURS; group++) {
      neighbours.add(
          Node.serve(
              transportFor(context), "neighbour-" + group, context.self(), context.incarnation()));
    }
    return new Shared(endpoint, neighbours);
  }

  /** The neighbours have the same peers, so they share the connections, too. */
  private record Shared(Endpoint endpoint, List<Node> neighbours) implements NonBlockingTransport {

    @Override
    public void serve(RequestHandler handler) {
      endpoint.serve(handler);
    }

    @Override
    public void send(Member member, Request request, Duration timeout, ReplyReceiver receiver) {
      endpoint.send(member, request, timeout, receiver);
    }

    @Override
    public CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout) {
      return endpoint.exchange(member, request, timeout);
    }

    @Override
    public void peersChanged(Collection<Member> peers) {
      neighbours.forEach(neighbour -> neighbour.transport.peersChanged(peers));
      endpoint.peersChanged(peers);
    }

    @Override
    public Map<String, Long> counters() {
      return endpoint.counters();
    }

    @Override
    public void close() {
      neighbours.forEach(Node::close);
      endpoint.close();
    }
  }
}
