/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.connection.ConnectionInternals;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Frames;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Clock;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.io.NioInternals;
import io.github.election4j.transport.socket.io.VirtualNetwork;
import io.github.election4j.transport.socket.limit.Admission;
import io.github.election4j.transport.socket.limit.Rejections;
import io.github.election4j.transport.socket.log.LineLogger;
import io.github.election4j.transport.socket.log.Log;
import io.github.election4j.transport.socket.peer.PeerConnector;
import io.github.election4j.transport.socket.peer.Probers;
import io.github.election4j.transport.socket.wiring.Endpoint;
import io.github.election4j.transport.socket.wiring.Port;
import io.github.election4j.transport.socket.wiring.PortRegistry;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import io.github.election4j.wire.WireCodec;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Members of several groups at one address")
class SharedPortTest {

  private static final int GROUPS = 10;

  private final Member first = Member.of("a", FreePorts.nextAddress());
  private final Member second = Member.of("b", FreePorts.nextAddress());
  private final List<Node> opened = new ArrayList<>();

  private List<Node> serve(Member member) throws IOException {
    List<Node> nodes = new ArrayList<>();
    for (int group = 0; group < GROUPS; group++) {
      nodes.add(Node.serve(Patient.transport(), "group-" + group, member, 1));
    }
    opened.addAll(nodes);
    return nodes;
  }

  @AfterEach
  void closeAll() {
    opened.forEach(Node::close);
  }

  @Test
  @DisplayName(
      "Groups at one address share the port and the network thread, and no group receives another"
          + " group's requests")
  void groupsShareAPortAndItsThread() throws Exception {
    List<Node> here = serve(first);
    List<Node> there = serve(second);
    for (int group = 0; group < GROUPS; group++) {
      assertEquals(group, here.get(group).call(second, group));
      assertEquals(1, there.get(group).origins.size());
      assertSame(here.get(0).transport.port(), here.get(group).transport.port());
    }
    Resources.awaitOnlyNetworkThread(here.getFirst().transport, "a");
    IOException taken =
        assertThrows(
            IOException.class,
            () -> Node.serve(Patient.transport(), "group-0", Member.of("c", first.address()), 1));
    assertTrue(taken.getMessage().contains("is in use"), taken::getMessage);
  }

  @Test
  @DisplayName("Groups share a port even if they bind to the wildcard address or to a host name")
  void wildcardAndNamedAddressesAreShared() throws Exception {
    // A virtual network, so that the test opens no real port to other machines.
    PortRegistry ports = new PortRegistry(new VirtualNetwork(1));
    Rejections rejections =
        new Rejections(new Log(new LineLogger(new ArrayList<>()), Runnable::run), Clock.SYSTEM);
    for (String bind : List.of("0.0.0.0:7400", "localhost:7401")) {
      Member member = Member.of("a", "127.0.0.1:" + Address.parse(bind).port());
      TransportOptions options =
          TransportOptions.DEFAULTS.withBind(Address.parse(bind)).withTrustedNetwork(true);
      SocketTransport provider =
          new SocketTransport(new SocketProvider(ports, options, rejections));
      try (Node one = Node.serve(provider, "x", member, 1);
          Node other = Node.serve(provider, "y", member, 1)) {
        assertSame(one.transport.port(), other.transport.port());
      }
    }
  }

  @Test
  @DisplayName(
      "Groups at one address share one connection in each direction to the process that runs their"
          + " peers")
  void groupsShareOneConnectionPerDirection() throws Exception {
    List<Node> here = serve(first);
    List<Node> there = serve(second);
    for (int group = 0; group < GROUPS; group++) {
      here.get(group).transport.peersChanged(List.of(second));
      there.get(group).transport.peersChanged(List.of(first));
    }
    for (int group = 0; group < GROUPS; group++) {
      assertEquals(1, here.get(group).callUntilAnswered(second, 1));
      assertEquals(1, there.get(group).callUntilAnswered(first, 1));
    }
    Await.until(
        "the port and two connections are there",
        () -> Resources.sockets(here.getFirst().transport) == 3);
    NioInternals.closeSelector(there.get(0).transport.port().loop());
    for (Node node : here) {
      Await.until(
          "each is told of the end: " + node.suspicions,
          () -> node.suspicions.contains("b CONNECTION_ENDED"));
    }
  }

  @Test
  @DisplayName(
      "Groups at one address share a connection even if the remote process rejects the first"
          + " group's handshake")
  void connectionIsSharedAfterTheFirstHelloIsRejected() throws Exception {
    opened.add(Node.serve(Patient.transport(), "group-9", second, 1));
    for (int group = 0; group < GROUPS; group++) {
      opened.add(Node.serve(Patient.transport(), "group-" + group, first, 1));
      opened.getLast().transport.peersChanged(List.of(second));
    }
    assertEquals(1, opened.getLast().callUntilAnswered(second, 1));
    for (int group = 0; group < GROUPS - 1; group++) {
      opened.add(Node.serve(Patient.transport(), "group-" + group, second, 1));
      assertEquals(2, opened.get(group + 1).callUntilAnswered(second, 2));
    }
    Await.until(
        "the port and one connection are there",
        () -> Resources.sockets(opened.getLast().transport) == 2);
  }

  @Test
  @DisplayName(
      "Closing one group on a shared port does not affect the other groups, and closing the last"
          + " group frees the port")
  void lastMemberFreesThePort() throws Exception {
    List<Node> here = serve(first);
    List<Node> there = serve(second);
    for (int group = 0; group < GROUPS; group++) {
      there.get(group).transport.peersChanged(List.of(first));
      assertEquals(1, there.get(group).callUntilAnswered(first, 1));
    }
    for (int group = 0; group < GROUPS; group++) {
      here.get(group).close();
      Node peer = there.get(group);
      Await.until("it is told", () -> peer.suspicions.contains("a CONNECTION_ENDED"));
      for (int other = group + 1; other < GROUPS; other++) {
        assertEquals(2, there.get(other).call(first, 2));
        assertEquals(List.of(), List.copyOf(there.get(other).suspicions));
      }
    }
    Node.serve(Patient.transport(), first, 2).close();
  }

  @Test
  @DisplayName(
      "One group retries an unreachable process on behalf of all groups at its address, and the"
          + " others reconnect once a retry succeeds")
  void oneMemberProbesALostProcess() throws Exception {
    List<Node> here = serve(first);
    List<Node> there = serve(second);
    for (Node node : here) {
      node.transport.peersChanged(List.of(second));
      assertEquals(1, node.callUntilAnswered(second, 1));
    }
    there.forEach(Node::close);
    Probers probers = here.getFirst().transport.port().peerContext().probers();
    for (Node node : here) {
      Await.until("it is told of the refusal", () -> node.suspicions.contains("b CONNECT_REFUSED"));
    }
    for (int left = GROUPS; left > 1; left--) {
      Probers.Candidate trying =
          probers.proberOf(second.address(), Probers.Failure.REFUSED).orElseThrow();
      Node lucky =
          here.stream()
              .filter(node -> node.transport.peers().at(second.address()).anyMatch(trying::equals))
              .findFirst()
              .orElseThrow();
      lucky.close();
      here.remove(lucky);
    }
    // It hears the others, and calls nobody by itself.
    serve(second);
    assertEquals(2, here.getFirst().callUntilAnswered(second, 2));
    assertEquals(Optional.empty(), probers.proberOf(second.address(), Probers.Failure.REFUSED));
  }

  @Test
  @DisplayName(
      "The group that retries an unreachable process on behalf of all groups keeps that role when"
          + " another group's older attempt fails")
  void olderAttemptDoesNotEndProbing() throws Exception {
    List<Node> here = serve(first);
    for (Node node : here) {
      node.transport.peersChanged(List.of(second));
      Await.until("it is refused", () -> node.suspicions.contains("b CONNECT_REFUSED"));
    }
    Port port = here.getFirst().transport.port();
    Probers probers = port.peerContext().probers();
    CompletableFuture<Boolean> triedByOne = new CompletableFuture<>();
    port.loop()
        .execute(() -> {
          Probers.Candidate trying =
              probers.proberOf(second.address(), Probers.Failure.REFUSED).orElseThrow();
          here.stream()
              .flatMap(node -> node.transport.peers().at(second.address()))
              .filter(peer -> !peer.equals(trying))
              .findFirst()
              .orElseThrow()
              .onConnectFailed(new EOFException("it was cut off"), Set.of());
          triedByOne.complete(
              probers
                  .proberOf(second.address(), Probers.Failure.REFUSED)
                  .equals(Optional.of(trying)));
        });
    assertTrue(triedByOne.get(Node.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
  }

  @Test
  @DisplayName(
      "If a peer's process does not run a group, that group does not retry until the maximum"
          + " back-off elapses or the peer connects")
  void absentMemberGetsTheMaximumBackoff() throws Exception {
    SocketTransport patient =
        Patient.builder().reconnectPause(Duration.ofMillis(1), Duration.ofHours(1)).build();
    Node there = Node.serve(Patient.transport(), "x", second, 1);
    Node here = Node.serve(patient, "y", first, 1);
    opened.addAll(List.of(there, here));
    here.transport.peersChanged(List.of(second));
    Await.until("it is refused", () -> there.provider.statistics().turnedAway() > 0);
    CountDownLatch later = new CountDownLatch(1);
    here.transport
        .port()
        .loop()
        .schedule(Deadline.after(Clock.SYSTEM, Duration.ofMillis(50)), later::countDown);
    assertTrue(later.await(Node.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    assertEquals(1, there.provider.statistics().turnedAway());

    Node started = Node.serve(Patient.transport(), "y", second, 1);
    opened.add(started);
    started.transport.peersChanged(List.of(first));
    Await.until(
        "its greeting ends the pause",
        () -> here.transport.peers().at(second.address()).anyMatch(PeerConnector::isConnected));
  }

  @Test
  @DisplayName(
      "When a peer closes its stream on a shared connection, the transport reports a possible"
          + " failure without first reconnecting")
  void endOfStreamIsEvidenceWithoutARetry() throws Exception {
    SocketTransport patient =
        Patient.builder().reconnectPause(Duration.ofHours(1), Duration.ofHours(1)).build();
    List<Node> there = serve(second);
    for (String group : List.of("group-0", "group-1")) {
      opened.add(Node.serve(patient, group, first, 1));
      opened.getLast().transport.peersChanged(List.of(second));
      assertEquals(1, opened.getLast().callUntilAnswered(second, 1));
    }
    Node here = opened.getLast();

    there.get(1).close();

    Await.until("it is told", () -> here.suspicions.contains("b CONNECTION_ENDED"));
    IOException failed = assertThrows(IOException.class, () -> here.call(second, 2));
    assertTrue(failed.getMessage().contains("disconnected"), failed::getMessage);
  }

  @Test
  @DisplayName(
      "Groups at one address share a single connection attempt, even if the attempt has failed and"
          + " the failure is not yet reported")
  void unreportedFailedConnectIsShared() throws Exception {
    List<Node> here = serve(first);
    Port port = here.getFirst().transport.port();
    CompletableFuture<Integer> attempts = new CompletableFuture<>();

    port.loop()
        .execute(() -> {
          int seen = 0;
          for (Node node : here) {
            node.transport.peers().setPeers(List.of(second));
            seen = ConnectionInternals.refuseConnects(port.loop());
          }
          attempts.complete(seen);
        });

    assertEquals(1, attempts.get(Node.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    for (Node node : here) {
      Await.until("each is told", () -> node.suspicions.contains("b CONNECT_REFUSED"));
    }
  }

  @Test
  @DisplayName(
      "A pending handshake on a shared port is refused if the target member is closed before it"
          + " starts serving")
  void deferredHelloIsRefusedOnClose() throws Exception {
    opened.add(Node.serve(Patient.transport(), "x", first, 1));
    Endpoint silent = (Endpoint) Patient.transport().open(new TransportContext("y", first, 1));
    opened.add(Node.serve(Patient.transport(), "y", second, 1));
    ReplyFuture reply = new ReplyFuture();
    opened.getLast().transport.send(first, Node.heartbeat(1), Node.TIMEOUT, reply);
    Await.until("it has connected", () -> Resources.sockets(silent) == 2);
    silent.close();
    IOException refused = assertThrows(IOException.class, reply::await);
    assertTrue(refused.getMessage().contains("not in group 'y'"), refused::getMessage);
  }

  @Test
  @DisplayName(
      "A member that starts on an overloaded shared port recognizes its peer in the very first"
          + " handshake")
  void peersAreKnownBeforeTheFirstHello() throws Exception {
    Node busy = Node.serve(Patient.transport(), "x", first, 1);
    opened.add(busy);
    Endpoint next = (Endpoint) Patient.transport().open(new TransportContext("y", first, 1));
    try (RawConnection peer = RawConnection.connect(busy)) {
      EventLoop loop = busy.transport.port().loop();
      loop.execute(() -> {
        for (int work = 0; work < 5; work++) {
          loop.execute(() -> LockSupport.parkNanos(5_000_000));
        }
        next.peersChanged(List.of(second));
        next.serve(busy);
      });
      Frame answer = peer.send(new Hello("y", "b", 1).toFrame(Frames.SHARES)).read();
      assertEquals(Frame.Kind.HELLO, answer.kind());
      assertTrue(
          NioInternals.handlers(loop, Admission.Candidate.class).stream()
              .anyMatch(Admission.Candidate::isMember));
    } finally {
      next.close();
    }
  }

  @Test
  @DisplayName(
      "A handshake can open a new stream on a shared connection after all earlier streams have"
          + " been closed")
  void connectionWithoutStreamsAcceptsNewOnes() throws Exception {
    WireCodec codec = new WireCodec("x");
    Node node = Node.serve(Patient.transport(), "x", first, 1);
    opened.add(node);
    opened.add(Node.serve(Patient.transport(), "y", first, 1));
    try (RawConnection peer = RawConnection.connect(node)) {
      peer.send(new Hello("y", "b", 1).toFrame(Frames.SHARES), Frame.endOfStream(0, "it left"));
      assertEquals(Frames.SHARES, peer.read().correlation());
      for (String group : List.of("x", "y")) {
        long number = (long) group.charAt(0) << 48;
        assertEquals(
            number, peer.send(new Hello(group, "b", 1).toFrame(number)).read().correlation());
      }
      byte[] heartbeat = codec.encode(Node.heartbeat(1));
      long call = (long) 'x' << 48 | 1;
      peer.send(new Frame(Frame.Kind.REQUEST, call, heartbeat));
      assertEquals(Frame.Kind.REPLY, peer.read().kind());
    }
  }

  @Test
  @DisplayName(
      "Groups at shared ports reconnect to their peers after any sequence of closes and restarts")
  void membersReconnectAfterRandomRestarts() throws Exception {
    Random random = new Random(5);
    Map<String, Node> running = new HashMap<>();
    for (int change = 0; change < 300; change++) {
      Member member = random.nextBoolean() ? first : second;
      startOrEnd(running, "group-" + random.nextInt(GROUPS), member, change + 1);
    }
    for (int group = 0; group < GROUPS; group++) {
      for (Member member : List.of(first, second)) {
        if (!running.containsKey(member.id() + " group-" + group)) {
          startOrEnd(running, "group-" + group, member, 1_000);
        }
      }
    }
    for (int group = 0; group < GROUPS; group++) {
      assertEquals(1, running.get("a group-" + group).callUntilAnswered(second, 1));
      assertEquals(1, running.get("b group-" + group).callUntilAnswered(first, 1));
    }
    for (int group = 0; group < GROUPS; group++) {
      Node peer = running.get("b group-" + group);
      peer.suspicions.clear();
      running.get("a group-" + group).close();
      Await.until("it is told", () -> peer.suspicions.contains("a CONNECTION_ENDED"));
    }
  }

  private void startOrEnd(Map<String, Node> running, String group, Member member, long incarnation)
      throws IOException {
    String name = member.id() + " " + group;
    Node ended = running.remove(name);
    if (ended != null) {
      ended.close();
      return;
    }
    Node started = Node.serve(Patient.transport(), group, member, incarnation);
    running.put(name, started);
    opened.add(started);
    started.transport.peersChanged(List.of(member.equals(first) ? second : first));
  }
}
