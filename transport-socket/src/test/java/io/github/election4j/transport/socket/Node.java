/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.Member;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.transport.socket.io.NioInternals;
import io.github.election4j.transport.socket.io.NioPlatform;
import io.github.election4j.transport.socket.wiring.Endpoint;
import io.github.election4j.transport.socket.wiring.PortRegistry;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ControlReply.OrderReply;
import io.github.election4j.wire.ControlReply.Outcome;
import io.github.election4j.wire.ControlRequest;
import io.github.election4j.wire.PeerReply.HeartbeatReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A member under test: its transport, and a handler that grants heartbeats and says what it saw.
 */
final class Node implements RequestsOnly, AutoCloseable {

  static final String GROUP = "test";

  /** Long, so that a slow machine fails no test. */
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A heartbeat of this round is answered when {@link #gate} opens. */
  static final long HELD_ROUND = 1_000_000;

  /** So many other elections share the port of each member. The profile "thorough" sets it. */
  private static final int NEIGHBOURS = Integer.getInteger("neighbours", 0);

  private final List<Node> neighbours = new ArrayList<>();
  final SocketTransport provider;
  final Member member;
  final Endpoint transport;
  final CountDownLatch gate = new CountDownLatch(1);
  final Queue<String> suspicions = new ConcurrentLinkedQueue<>();
  final Queue<String> acquittals = new ConcurrentLinkedQueue<>();
  final Queue<String> refusals = new ConcurrentLinkedQueue<>();
  final Queue<String> failures = new ConcurrentLinkedQueue<>();
  final Queue<Origin> origins = new ConcurrentLinkedQueue<>();

  private Node(SocketTransport provider, String group, Member member, long incarnation)
      throws IOException {
    this.provider = provider;
    this.member = member;
    this.transport = (Endpoint) provider.open(new TransportContext(group, member, incarnation));
  }

  static Node serve(String id) throws IOException {
    return serve(Patient.transport(), Member.of(id, FreePorts.nextAddress()), 1);
  }

  static Node serve(SocketTransport provider, Member member, long incarnation) throws IOException {
    return serve(provider, GROUP, member, incarnation);
  }

  static Node serve(SocketTransport provider, String group, Member member, long incarnation)
      throws IOException {
    Node node = new Node(provider, group, member, incarnation);
    node.transport.serve(node);
    // With TLS their certificates would have to name each group: see SharedPortTlsTest.
    if (group.equals(GROUP) && node.transport.port().tls().isEmpty()) {
      for (int other = 0; other < NEIGHBOURS; other++) {
        node.neighbours.add(serve(provider, "neighbour-" + other, member, incarnation));
      }
    }
    return node;
  }

  /** A provider with ports of its own, whose platform takes its threads from a factory. */
  static SocketTransport provider(TransportOptions options, ThreadFactory threads) {
    return new SocketTransport(
        SocketProvider.of(new PortRegistry(new NioPlatform(threads)), options));
  }

  static Node openOnly(Member member) throws IOException {
    return new Node(Patient.transport(), GROUP, member, 1);
  }

  @Override
  public Reply handle(Request request, Origin origin) throws RequestRefusedException {
    origins.add(origin);
    return switch (request) {
      case Heartbeat heartbeat -> {
        if (heartbeat.header().round() == HELD_ROUND) {
          awaitGate();
        }
        yield granted(heartbeat);
      }
      case ControlRequest control -> new OrderReply(Outcome.DONE, "done", Optional.empty());
      default -> throw new RequestRefusedException("only heartbeats here");
    };
  }

  private void awaitGate() {
    try {
      gate.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void suspect(String memberId, Evidence evidence) {
    suspicions.add(memberId + " " + evidence);
  }

  @Override
  public void acquit(String memberId) {
    acquittals.add(memberId);
  }

  @Override
  public void failed(String reason) {
    failures.add(reason);
  }

  @Override
  public void refused(String memberId, long incarnation) {
    refusals.add(memberId + " " + incarnation + " after " + suspicions.size());
  }

  /** Sends a heartbeat; the round of the reply. */
  long call(Member to, long round, Duration timeout) throws IOException, InterruptedException {
    HeartbeatReply reply = (HeartbeatReply) transport.call(to, heartbeat(round), timeout);
    return reply.header().round();
  }

  long call(Member to, long round) throws IOException, InterruptedException {
    return call(to, round, TIMEOUT);
  }

  /** Calls until it is answered. */
  long callUntilAnswered(Member to, long round) {
    AtomicLong answered = new AtomicLong();
    AtomicReference<Exception> failure = new AtomicReference<>();
    Await.until(
        to.id() + " answers",
        () -> {
          try {
            answered.set(call(to, round));
            return true;
          } catch (IOException failed) {
            failure.set(failed);
            return false;
          } catch (InterruptedException interrupted) {
            throw new AssertionError(interrupted);
          }
        },
        failure::get);
    return answered.get();
  }

  @Override
  public void close() {
    gate.countDown();
    freePort();
  }

  /** Ends it as its process would, with all elections at its port. */
  void freePort() {
    neighbours.forEach(Node::close);
    transport.close();
    // After a stall, close() returns although the loop has not closed the streams yet.
    NioInternals.awaitTasks(transport.port().loop());
  }

  static Heartbeat heartbeat(long round) {
    RequestHeader header = new RequestHeader(new Sender("caller", 1, 11), 3, round);
    return new Heartbeat(header, 150_000_000, ConfigurationId.FIRST, Optional.empty());
  }

  static HeartbeatReply granted(Heartbeat heartbeat) {
    ReplyHeader header =
        new ReplyHeader(
            new Sender("answerer", 1, 12),
            3,
            heartbeat.header().round(),
            Verdict.GRANTED,
            ReplyHeader.Hints.NONE);
    return new HeartbeatReply(header, ConfigurationId.FIRST);
  }
}
