/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.transport.socket.connection.Timeouts;
import io.github.election4j.transport.socket.io.VirtualNetwork;
import io.github.election4j.transport.socket.limit.Limit;
import io.github.election4j.transport.socket.wiring.PortRegistry;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The transport on a simulated network")
class VirtualTimeTest {

  private static final Member A = Member.of("a", "127.0.0.1:1");
  private static final Member B = Member.of("b", "host-b:2");
  private static final InetSocketAddress PORT_OF_B =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 2);
  private static final Duration INTERVAL = Duration.ofMillis(50);
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** Repeats its replies, and records its evidence. */
  private record Handler(List<String> events) implements RequestsOnly {

    @Override
    public Reply handle(Request request, Origin origin) {
      return Node.granted((Heartbeat) request);
    }

    @Override
    public void receive(Request request, Origin origin, Answer answer) {
      answer.replyAgain(handle(request, origin), () -> {});
    }

    @Override
    public void suspect(String memberId, Evidence evidence) {
      events.add(memberId + " " + evidence);
    }

    @Override
    public void refused(String memberId, long incarnation) {
      events.add(memberId + " " + incarnation + " refused");
    }
  }

  private final List<String> events = new ArrayList<>();

  private NonBlockingTransport serve(
      SocketProvider process, String group, Member self, Member... peers) throws IOException {
    NonBlockingTransport transport = process.open(new TransportContext(group, self, 1));
    if (peers.length > 0) {
      transport.peersChanged(List.of(peers));
    }
    transport.serve(new Handler(self.equals(A) ? events : new ArrayList<>()));
    return transport;
  }

  /** Repeats the heartbeats of three groups, ends the follower, and returns all that was seen. */
  private List<String> runThreeGroups(long seed) throws IOException {
    events.clear();
    VirtualNetwork network = new VirtualNetwork(seed);
    SocketProvider first = SocketProvider.on(network);
    SocketProvider second = SocketProvider.on(network);
    List<Transport> followers = new ArrayList<>();
    List<RepeatingReceiver> receivers = new ArrayList<>();
    for (String group : List.of("x", "y", "z")) {
      followers.add(serve(second, group, B, A));
      receivers.add(new RepeatingReceiver(INTERVAL));
      serve(first, group, A, B).send(B, Node.heartbeat(1), SECOND, receivers.getLast());
    }
    network.advance(SECOND.plus(INTERVAL.dividedBy(2)));
    for (Transport follower : followers) {
      follower.close();
    }
    network.advance(SECOND);

    for (RepeatingReceiver receiver : receivers) {
      assertEquals(List.of("repeated", "no more"), receiver.news);
      assertEquals(20, receiver.sentNanos.size());
    }
    assertEquals(3, Collections.frequency(events, "b CONNECTION_ENDED"), events::toString);
    events.add("next random number " + network.nextRandom(Long.MAX_VALUE));
    return List.copyOf(events);
  }

  @Test
  @DisplayName(
      "On a simulated network with partial reads and writes, runs with the same seed resend"
          + " heartbeats in exactly the same way")
  void isDeterministic() throws IOException {
    for (long seed = 0; seed < 10; seed++) {
      assertEquals(runThreeGroups(seed), runThreeGroups(seed));
    }
  }

  @Test
  @DisplayName(
      "After losing a connection, the transport retries within milliseconds if the peer also"
          + " resets the next connection")
  void retriesFastAfterLoss() throws IOException {
    VirtualNetwork network = new VirtualNetwork(1);
    serve(SocketProvider.on(network), Node.GROUP, B);
    serve(SocketProvider.on(network), Node.GROUP, A, B);
    network.advance(SECOND);
    List<Long> connects = new ArrayList<>();

    network.resetNewConnections(PORT_OF_B, connects::add);
    network.reset(PORT_OF_B);
    network.advance(SECOND);

    assertTrue(
        connects.get(1) - connects.get(0) < Timeouts.DEFAULTS.minBackoff().toNanos() / 2,
        connects::toString);
  }

  @Test
  @DisplayName(
      "On a link that is too slow to carry all requests, some calls still succeed within their"
          + " timeout")
  void dropsRequestsThatHaveTimedOut() throws IOException {
    VirtualNetwork network = new VirtualNetwork(1);
    serve(SocketProvider.on(network), Node.GROUP, B);
    NonBlockingTransport leader = serve(SocketProvider.on(network), Node.GROUP, A, B);
    network.advance(SECOND);
    network.limitBandwidth(10_000);
    List<ReplyFuture> calls = new ArrayList<>();

    for (int interval = 0; interval < 20; interval++) {
      for (int i = 0; i < 20; i++) {
        calls.add(new ReplyFuture());
        leader.send(B, Node.heartbeat(calls.size()), INTERVAL.multipliedBy(3), calls.getLast());
      }
      network.advance(INTERVAL);
    }
    network.advance(SECOND);

    for (int from = 0; from < calls.size(); from += 20) {
      List<Future.State> states =
          calls.subList(from, from + 20).stream().map(ReplyFuture::state).toList();
      assertTrue(states.contains(Future.State.SUCCESS), "no reply from call %d on".formatted(from));
    }
    assertEquals(Future.State.FAILED, calls.getLast().state());
    assertEquals(List.of(), events);
  }

  @Test
  @DisplayName(
      "The transport rejects a hello frame that is still incomplete when the handshake timeout"
          + " expires, even if data is still arriving")
  void rejectsASlowHello() throws IOException {
    VirtualNetwork network = new VirtualNetwork(1);
    SocketProvider called =
        SocketProvider.of(
            new PortRegistry(network), TransportOptions.DEFAULTS.with(Limit.HANDSHAKE_TIME, 200));
    serve(called, Node.GROUP, B);
    network.limitBandwidth(150);
    serve(SocketProvider.on(network), Node.GROUP, A, B);

    network.advance(Duration.ofMillis(199));
    assertEquals(0, called.rejections().turnedAway());
    network.advance(Duration.ofMillis(2));

    assertEquals(1, Resources.overLimit(called.rejections(), Limit.HANDSHAKE_TIME));
    assertEquals(1, called.rejections().turnedAway());
    assertEquals(0, called.rejections().accepted());
  }

  /** Design, section 6 rule 7, Proof of death. */
  @Test
  @DisplayName(
      "If a peer's port closes just after its connections do, the transport reports a dead peer"
          + " before reporting the lost connection")
  void waitsForThePortToClose() throws IOException {
    VirtualNetwork network = new VirtualNetwork(1);
    Transport dying = serve(SocketProvider.on(network), Node.GROUP, B);
    serve(SocketProvider.on(network), Node.GROUP, A, B);
    network.advance(SECOND);
    List<Long> connects = new ArrayList<>();

    network.resetNewConnections(PORT_OF_B, connects::add);
    network.reset(PORT_OF_B);
    network.advance(Duration.ofMillis(1));
    assertEquals(1, connects.size());
    dying.close();
    network.advance(SECOND);

    assertEquals(List.of("b 1 refused", "b CONNECTION_ENDED", "b CONNECT_REFUSED"), events);
  }
}
