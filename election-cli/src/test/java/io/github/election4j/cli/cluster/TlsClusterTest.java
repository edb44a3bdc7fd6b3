/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionSettings.AllowAdmin;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.spi.Transport;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.testkit.TestAuthority.Issued;
import io.github.election4j.transport.socket.SocketTls;
import io.github.election4j.transport.socket.SocketTransport;
import io.github.election4j.wire.ControlReply.OrderReply;
import io.github.election4j.wire.ControlReply.Outcome;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.ControlRequest.ResetRequest;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A cluster with TLS")
@Tag("real-time")
class TlsClusterTest {

  private static final String GROUP = "default";
  private static final String OPERATOR = "election://default?role=operator";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path folder;

  private final Map<String, Transport> transports = new ConcurrentHashMap<>();
  private TestAuthority authority;

  private Transport keep(String id, Transport transport) {
    transports.put(id, transport);
    return transport;
  }

  @BeforeEach
  void prepare() throws Exception {
    authority = TestAuthority.named("first");
    trust(authority);
    giveAll(authority);
  }

  private void trust(TestAuthority... authorities) throws Exception {
    TestAuthority.trust(folder.resolve("new"), authorities);
    replace("ca.pem");
  }

  private void giveAll(TestAuthority giver) throws Exception {
    for (String id : ThreeMembers.IDS) {
      issue(giver, id).write(folder.resolve("new"));
      replace(id + ".pem");
    }
  }

  private static Issued issue(TestAuthority giver, String id) throws Exception {
    return giver.issue("election://%s/%s".formatted(GROUP, id));
  }

  private void replace(String name) throws IOException {
    Files.move(folder.resolve("new"), folder.resolve(name), StandardCopyOption.REPLACE_EXISTING);
  }

  private SocketTls tls(String name) throws IOException {
    Path pair = folder.resolve(name + ".pem");
    return SocketTls.builder().certificate(pair, pair).authority(folder.resolve("ca.pem")).build();
  }

  private ThreeMembers start() throws Exception {
    return ThreeMembers.start(
        folder,
        (id, member) ->
            member
                .allowAdmin(AllowAdmin.TLS)
                .transport(SocketTransport.builder().tls(tls(id)).build()));
  }

  private OrderReply reset(ThreeMembers cluster, String id, String name) throws Exception {
    Member target = cluster.members().get(ThreeMembers.IDS.indexOf(id));
    return (OrderReply) SocketTransport.ask(target, GROUP, new ResetRequest(), TIMEOUT, tls(name));
  }

  @Test
  @DisplayName(
      "A cluster with TLS keeps its leader while its certificates and certificate authority are"
          + " rotated")
  void rotation() throws Exception {
    try (ThreeMembers cluster = start()) {
      Optional<Leader> leader = cluster.get("a").leader();
      TestAuthority second = TestAuthority.named("second");
      trust(authority, second);
      giveAll(second);
      trust(second);

      String follower = cluster.leader().equals("a") ? "b" : "a";
      cluster.startAgain(follower);

      cluster.awaitLeader();
      assertEquals(leader, cluster.get("a").leader());
      authority.issue(OPERATOR).write(folder.resolve("old.pem"));
      IOException refused = assertThrows(IOException.class, () -> reset(cluster, follower, "old"));
      assertTrue(refused.getMessage().contains("certificate"), refused::getMessage);
    }
  }

  /**
   * Returns whether a call from {@code from} to {@code to} succeeds. The call uses the same
   * connection as heartbeats and votes.
   */
  private boolean isAnswered(String from, Member to) {
    try {
      return to.id().equals(from)
          || transports.get(from).call(to, new StatusRequest(), TIMEOUT) instanceof StatusReply;
    } catch (IOException notConnected) {
      return false;
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  private ThreeMembers start(CountedHandshakes handshakes) throws Exception {
    return ThreeMembers.start(
        folder,
        (id, member) -> {
          SSLContext context = handshakes.context(issue(authority, id), folder.resolve("ca.pem"));
          SocketTls tls = SocketTls.builder().context(context).build();
          member.transport(
              new WrappedTransport(SocketTransport.builder().tls(tls).build(), this::keep));
        });
  }

  @Test
  @DisplayName(
      "After the leader crashes, a cluster with TLS elects a new leader without any new TLS"
          + " handshake")
  void noHandshake() throws Exception {
    CountedHandshakes handshakes = new CountedHandshakes();
    try (ThreeMembers cluster = start(handshakes)) {
      for (String from : ThreeMembers.IDS) {
        for (Member to : cluster.members()) {
          Await.until(from + " is connected to " + to.id(), () -> isAnswered(from, to));
        }
      }
      long before = handshakes.finished();
      Election leader = cluster.get(cluster.leader());

      // To the other members this looks like a crash: the connections and the listening socket are
      // closed.
      transports.get(cluster.leader()).close();

      Await.until(
          "another one leads",
          () -> cluster.all().stream().anyMatch(each -> each.isLeader() && !each.equals(leader)));
      assertEquals(before, handshakes.finished());
    }
  }

  @Test
  @DisplayName(
      "A cluster with TLS accepts an admin command sent with an operator's certificate, but"
          + " not with a member's certificate")
  void adminCommands() throws Exception {
    try (ThreeMembers cluster = start()) {
      OrderReply refused = reset(cluster, cluster.leader(), "b");
      assertEquals(Outcome.NOT_ALLOWED, refused.outcome(), refused::detail);
      authority.issue(OPERATOR).write(folder.resolve("operator.pem"));
      assertEquals(Outcome.DONE, reset(cluster, cluster.leader(), "operator").outcome());
    }
  }
}
