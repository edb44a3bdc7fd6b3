/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.io.VirtualNetwork;
import io.github.election4j.transport.socket.peer.PeerConnector;
import io.github.election4j.transport.socket.wiring.Endpoint;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("Many groups reconnecting to an unreachable process")
class ProbingTest {

  private static final int GROUPS = 60;
  private static final Member A = Member.of("a", "127.0.0.1:1");
  private static final Member B = Member.of("b", "host-b:2");
  private static final InetSocketAddress PORT_OF_A =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
  private static final InetSocketAddress PORT_OF_B =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 2);
  private static final Duration INTERVAL = Duration.ofMillis(50);
  private static final Duration SECOND = Duration.ofSeconds(1);

  enum Obstacle {
    REFUSAL,
    CLOSE,
    RESET,
    NO_ROUTE,
    UNKNOWN_NAME,
    GARBAGE,
    TLS_ALERT,
    OTHER_MEMBER,
    OTHER_GROUP,
    FULL_PORT
  }

  private record Handler(List<String> events) implements RequestsOnly {

    @Override
    public Reply handle(Request request, Origin origin) {
      return Node.granted((Heartbeat) request);
    }

    @Override
    public void suspect(String memberId, Evidence evidence) {
      events.add(evidence.name());
    }

    @Override
    public void refused(String memberId, long incarnation) {
      events.add("proof");
    }
  }

  private final VirtualNetwork network = new VirtualNetwork(1);
  private final SocketProvider first = SocketProvider.on(network);
  private final SocketProvider second = SocketProvider.on(network);
  private final List<Endpoint> here = new ArrayList<>();
  private final List<String> events = new ArrayList<>();

  private void startHere() throws IOException {
    network.completeWrites();
    for (int group = 0; group < GROUPS; group++) {
      here.add((Endpoint) first.open(new TransportContext("group-" + group, A, 1)));
      here.getLast().peersChanged(List.of(B));
      here.getLast().serve(new Handler(events));
    }
  }

  /** Starts a member that greets only the given peers. */
  private Endpoint startThere(int group, Member... peers) throws IOException {
    Endpoint there = (Endpoint) second.open(new TransportContext("group-" + group, B, 1));
    there.peersChanged(List.of(peers));
    there.serve(new Handler(new ArrayList<>()));
    return there;
  }

  private void startAllThere(Member... peers) throws IOException {
    for (int group = 0; group < GROUPS; group++) {
      startThere(group, peers);
    }
  }

  private void place(Obstacle obstacle) {
    switch (obstacle) {
      case REFUSAL -> network.failConnects(PORT_OF_B, new ConnectException("Connection refused"));
      case CLOSE -> network.answerWith(PORT_OF_B, new byte[0]);
      case RESET -> network.failConnects(PORT_OF_B, new SocketException("Connection reset"));
      case NO_ROUTE -> network.failConnects(PORT_OF_B, new NoRouteToHostException());
      case UNKNOWN_NAME -> network.failLookups();
      case GARBAGE ->
          network.answerWith(PORT_OF_B, "HTTP/1.1 503 Service Unavailable".getBytes(US_ASCII));
      case TLS_ALERT -> network.answerWith(PORT_OF_B, HexFormat.of().parseHex("15030300020250"));
      case OTHER_MEMBER -> refuseHellos("member 'd' is at this address");
      case OTHER_GROUP -> refuseHellos("group is 'x'; expected another");
      case FULL_PORT -> refuseHellos("too many connections");
    }
  }

  private void refuseHellos(String reason) {
    network.answerWith(PORT_OF_B, Frame.refused(0, reason).toBytes());
  }

  /** Each of the leaders sends one heartbeat per interval, at a time of its own. */
  private void lead(List<Endpoint> leaders, int intervals) {
    for (int interval = 0; interval < intervals; interval++) {
      for (Endpoint leader : leaders) {
        leader.send(B, Node.heartbeat(1), SECOND, new ReplyFuture());
        network.advance(INTERVAL.dividedBy(leaders.size()));
      }
    }
  }

  private long connected() {
    return here.stream()
        .flatMap(member -> member.peers().at(B.address()))
        .filter(PeerConnector::isConnected)
        .count();
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName(
      "Groups that cannot reach the same process make at most one connection attempt in total per"
          + " minimum back-off interval")
  void attemptsDoNotMultiply(Obstacle obstacle) throws IOException {
    place(obstacle);
    startHere();
    lead(here, 20);
    int connects = network.connects();
    int lookups = network.lookups();

    lead(here, 20);

    int attempts = Math.max(network.connects() - connects, network.lookups() - lookups);
    assertTrue(attempts > 0 && attempts <= 50, attempts + " attempts in a second");
    network.repair();
    startAllThere(A);
    network.advance(Duration.ofMillis(10));
    assertEquals(GROUPS, connected());
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName(
      "When a peer process comes back, all groups reconnect within the maximum back-off, even if"
          + " the peer does not connect first")
  void oneSuccessServesAll(Obstacle obstacle) throws IOException {
    place(obstacle);
    startHere();
    network.advance(SECOND.multipliedBy(3));

    network.repair();
    startAllThere();
    network.advance(Duration.ofMillis(510));

    assertEquals(GROUPS, connected());
  }

  @Test
  @DisplayName(
      "When a peer process is reachable again, the next heartbeat from any group makes all groups"
          + " reconnect")
  void electionWithCallsProbes() throws IOException {
    place(Obstacle.CLOSE);
    startAllThere();
    startHere();
    for (Endpoint leader : here.subList(0, 5)) {
      place(Obstacle.CLOSE);
      network.advance(SECOND);
      network.reset(PORT_OF_B);
      network.advance(SECOND.multipliedBy(3));
      lead(List.of(leader), 20);
      assertEquals(0, connected());

      network.repair();
      lead(List.of(leader), 1);

      assertEquals(GROUPS, connected());
    }
  }

  @Test
  @DisplayName(
      "If a peer process comes back running just one of its many groups, that group reconnects")
  void absentGroupsDoNotBlockAnother() throws IOException {
    place(Obstacle.CLOSE);
    startHere();
    network.advance(SECOND.multipliedBy(3));

    network.repair();
    startThere(GROUPS / 2);
    network.advance(Duration.ofMillis(600));

    assertEquals(1, connected());
    int connects = network.connects();
    startThere(GROUPS / 3);
    network.advance(Duration.ofMillis(510));
    assertEquals(2, connected());
    assertEquals(connects, network.connects());
  }

  @Test
  @DisplayName(
      "Groups take turns retrying a peer process that runs none of them, so any group that the"
          + " peer starts later is discovered")
  void rejectedGroupsTakeTurns() throws IOException {
    startThere(GROUPS);
    startHere();
    for (int group = 0; group < 5; group++) {
      network.advance(SECOND.multipliedBy(3));
      assertEquals(0, connected());

      Endpoint silent = startThere(group);
      network.advance(SECOND.multipliedBy(2));

      assertEquals(1, connected());
      silent.close();
    }
  }

  /** Design, section 6 rule 7, Proof of death. */
  @Test
  @DisplayName(
      "Every group is notified of a possible failure when a peer closes connections, and of a dead"
          + " peer once connections are refused")
  void eachElectionGetsEvidenceAndProof() throws IOException {
    network.failConnects(PORT_OF_A, new NoRouteToHostException());
    startAllThere(A);
    startHere();
    network.advance(SECOND);

    place(Obstacle.CLOSE);
    network.reset(PORT_OF_B);
    network.advance(INTERVAL);
    assertEquals(Collections.nCopies(GROUPS, "CONNECTION_ENDED"), events);

    network.advance(SECOND);
    network.repair();
    network.failConnects(PORT_OF_A, new NoRouteToHostException());
    place(Obstacle.REFUSAL);
    network.advance(Duration.ofMillis(510));
    assertEquals(GROUPS, Collections.frequency(events, "proof"));
    assertEquals(GROUPS, Collections.frequency(events, "CONNECT_REFUSED"));
  }
}
