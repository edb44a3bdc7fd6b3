/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.wiring;

import io.github.election4j.spi.RequestHandler;
import io.github.election4j.transport.socket.connection.LocalMember;
import io.github.election4j.transport.socket.connection.RequestTarget;
import io.github.election4j.transport.socket.connection.ServerStream;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.Workers;
import io.github.election4j.transport.socket.peer.PeerTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The inbound side of one member: its open {@link ServerStream}s, and the hellos that wait until it
 * serves. Confined to the event loop, unless {@link RequestTarget} says otherwise.
 */
final class RequestServer implements RequestTarget {

  private final LocalMember local;
  private final GuardedHandler handler;
  private final PeerTable peers;
  private final Workers workers;
  private final BooleanSupplier closing;
  private final List<ServerStream> streams = new ArrayList<>();
  private final List<Runnable> deferredHellos = new ArrayList<>();
  private boolean serving;

  RequestServer(
      LocalMember local,
      GuardedHandler handler,
      PeerTable peers,
      Workers workers,
      BooleanSupplier closing) {
    this.local = local;
    this.handler = handler;
    this.peers = peers;
    this.workers = workers;
    this.closing = closing;
  }

  void start() {
    serving = true;
    runDeferredHellos();
  }

  /** The deferred hellos no longer find this member, and are refused. */
  void close() {
    runDeferredHellos();
    List.copyOf(streams).forEach(ServerStream::close);
  }

  private void runDeferredHellos() {
    List<Runnable> hellos = List.copyOf(deferredHellos);
    deferredHellos.clear();
    hellos.forEach(Runnable::run);
  }

  int streamCount() {
    return streams.size();
  }

  boolean isClosing() {
    return closing.getAsBoolean();
  }

  @Override
  public LocalMember local() {
    return local;
  }

  @Override
  public boolean isServing() {
    return serving;
  }

  @Override
  public void whenServing(Runnable action) {
    deferredHellos.add(action);
  }

  @Override
  public boolean knows(String memberId) {
    return peers.knows(memberId);
  }

  /** Reveals the incarnation only to callers that may be peers. */
  @Override
  public Hello answerTo(Hello caller, boolean proved) {
    boolean mayBePeer =
        !caller.isOperator() && (proved || !peers.peersKnown() || peers.knows(caller.memberId()));
    return mayBePeer ? local.hello() : local.hello().withoutIncarnation();
  }

  @Override
  public void onStreamOpened(ServerStream stream, boolean proved) {
    streams.add(stream);
    if (!stream.caller().isOperator()) {
      peers.onInboundOpened(stream.caller(), proved);
    }
  }

  @Override
  public void onStreamClosed(ServerStream stream, boolean byPeer) {
    if (streams.remove(stream) && !stream.caller().isOperator()) {
      peers.onInboundClosed(stream.caller(), byPeer);
    }
  }

  @Override
  public RequestHandler handler() {
    return handler.get();
  }

  @Override
  public void runBlocking(Runnable work, Runnable whenClosed) {
    // Read on the worker: Endpoint.close sets the flag and then waits for the workers, so work
    // either does not begin or is waited for.
    workers.execute(() -> (isClosing() ? whenClosed : work).run());
  }
}
