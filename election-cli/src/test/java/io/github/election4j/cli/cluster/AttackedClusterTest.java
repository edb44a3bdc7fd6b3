/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Member;
import io.github.election4j.cli.testkit.CapturedLog;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.socket.SocketTransport;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.WireCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests forged requests. Without TLS, anybody who can connect to a member can send requests under
 * another member's id.
 */
@DisplayName("An attacker who can connect to the members of a cluster")
@Tag("real-time")
@Isolated("reads the log of the whole JVM")
class AttackedClusterTest {

  @RegisterExtension static final CapturedLog LOG = new CapturedLog();

  private static final String GROUP = "default";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path folder;
  private ThreeMembers cluster;
  private ServerSocket trap;

  @BeforeEach
  void startAll() throws Exception {
    trap = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    trap.setSoTimeout(1);
    cluster = ThreeMembers.start(folder);
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
    trap.close();
  }

  @Test
  @DisplayName(
      "Requests with a forged sender do not change the leader, the term or the membership of a"
          + " cluster")
  void nothingChanges() throws Exception {
    for (long start : Attack.LATER_STARTS) {
      for (String attack : attackFor(start).requests().keySet()) {
        expectNothingOf(attack, start);
      }
    }
    assertThrows(SocketTimeoutException.class, trap::accept, "a member has called");
    ForgedText.expectNoneIn(LOG.text());
    long term = cluster.get("a").status().term();
    cluster.startAgain();
    assertTrue(cluster.get("a").status().term() > term);
  }

  private void expectNothingOf(String attack, long start) throws Exception {
    List<String> before = cluster.view();
    String leader = cluster.leader();
    for (PeerRequest request : attackFor(start).requests().get(attack)) {
      for (Member member : cluster.members()) {
        if (!member.id().equals(request.header().sender().id())) {
          send(member, request);
        }
      }
    }
    // Wait for one more heartbeat, so that any effect of the attack has time to appear: an
    // election, a connection to another address, or a member that stops replying.
    long heard = heartbeats();
    Await.until("heartbeats went on", () -> heartbeats() > heard);
    assertEquals(before, cluster.view(), attack);
    assertTrue(cluster.get(leader).isLeader(), attack);
    assertEquals(1, cluster.all().stream().filter(Election::isLeader).count(), attack);
  }

  /**
   * Builds the attacks from a status reply, which any caller can request. The reply lists the
   * members but omits sensitive details.
   */
  private Attack attackFor(long start) throws Exception {
    ElectionStatus status = cluster.get("a").status();
    String address = cluster.members().getFirst().address();
    StatusReply reply =
        (StatusReply) SocketTransport.ask(address, GROUP, new StatusRequest(), TIMEOUT);
    return new Attack(
        status.leader().orElseThrow().id(),
        status.term(),
        reply.configuration(),
        "127.0.0.1:" + trap.getLocalPort(),
        start);
  }

  /**
   * Returns the time at which the leader's lease expires. This time advances with each acknowledged
   * heartbeat, so the test uses it to detect heartbeats.
   */
  private long heartbeats() {
    return System.nanoTime()
        + cluster.all().stream()
            .mapToLong(election -> election.status().leaseRemaining().toNanos())
            .max()
            .orElseThrow();
  }

  private void send(Member member, PeerRequest request) throws Exception {
    String[] address = member.address().split(":", 2);
    try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]))) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      Sender sender = request.header().sender();
      bytes.write(FloodKinds.hello(GROUP, sender.id(), sender.incarnation()));
      bytes.write(FloodKinds.request(ForgedText.into(new WireCodec(GROUP).encode(request))));
      socket.getOutputStream().write(bytes.toByteArray());
      awaitAnswer(socket.getInputStream());
    } catch (SocketTimeoutException open) {
      throw new AssertionError("no answer, and no end", open);
    } catch (IOException turnedAway) {
      // The member has closed the connection, which is a valid way to refuse the request.
    }
  }

  /**
   * Waits for two frames (the initial hello frame, and then a reply or a refusal), or until the
   * connection is closed.
   */
  private static void awaitAnswer(InputStream in) throws IOException {
    for (int frame = 0; frame < 2; frame++) {
      byte[] length = in.readNBytes(Integer.BYTES);
      if (length.length < Integer.BYTES) {
        return;
      }
      in.skipNBytes(ByteBuffer.wrap(length).getInt());
    }
  }
}
