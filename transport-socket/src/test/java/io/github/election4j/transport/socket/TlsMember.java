/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.io.Clock;
import io.github.election4j.transport.socket.limit.Rejections;
import io.github.election4j.transport.socket.log.LineLogger;
import io.github.election4j.transport.socket.log.Log;
import io.github.election4j.transport.socket.wiring.PortRegistry;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A member with TLS or without, and what it has logged. */
final class TlsMember implements AutoCloseable {

  final List<String> lines = new CopyOnWriteArrayList<>();
  final Node node;

  private TlsMember(String id, TransportOptions options) throws IOException {
    Log log = new Log(new LineLogger(lines), Runnable::run);
    this.node =
        Node.serve(
            new SocketTransport(
                new SocketProvider(
                    PortRegistry.DEFAULT, options, new Rejections(log, Clock.SYSTEM))),
            Member.of(id, FreePorts.nextAddress()),
            1);
  }

  static TlsMember plain(String id) throws IOException {
    return new TlsMember(id, Patient.OPTIONS);
  }

  static TlsMember with(String id, SocketTls tls) throws IOException {
    return new TlsMember(id, Patient.OPTIONS.withTls(tls.config()));
  }

  /** TLS whose certificate and key are in one file. */
  static SocketTls tls(Path pair, Path authority) throws IOException {
    return SocketTls.builder().certificate(pair, pair).authority(authority).build();
  }

  Member member() {
    return node.member;
  }

  /** Waits until it has logged a line with these words. */
  void expectLine(String words) throws Exception {
    Await.until(
        "'%s' in %s".formatted(words, lines),
        () -> lines.stream().anyMatch(line -> line.contains(words)));
  }

  @Override
  public void close() {
    node.close();
  }
}
