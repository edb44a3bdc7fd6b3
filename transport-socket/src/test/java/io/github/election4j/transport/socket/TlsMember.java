/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.Member;
import io.github.election4j.transport.socket.Options.Limit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A member with TLS or without, and what it has logged. */
final class TlsMember implements AutoCloseable {

  /** The first handshakes of a process may take seconds on a busy machine. */
  static final Options PATIENT =
      Options.DEFAULTS
          .with(Limit.HANDSHAKE_TIME, Node.TIMEOUT.toMillis())
          .withTimeouts(
              new Options.Timeouts(
                  Node.TIMEOUT,
                  Options.DEFAULTS.timeouts().minBackoff(),
                  Options.DEFAULTS.timeouts().maxBackoff(),
                  Options.DEFAULTS.timeouts().silence()));

  final List<String> lines = new CopyOnWriteArrayList<>();
  final Node node;

  private TlsMember(String id, Options options) throws IOException {
    Log log = new Log(new LineLogger(lines), Runnable::run);
    this.node =
        Node.serve(
            new SocketTransport(options, new Rejections(log)),
            Member.of(id, Ports.freeAddress()),
            1);
  }

  static TlsMember plain(String id) throws IOException {
    return new TlsMember(id, PATIENT);
  }

  static TlsMember with(String id, SocketTls tls) throws IOException {
    return new TlsMember(id, PATIENT.withTls(tls));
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
    Node.awaitThat(
        "'%s' in %s".formatted(words, lines),
        () -> lines.stream().anyMatch(line -> line.contains(words)));
  }

  @Override
  public void close() {
    node.close();
  }
}
