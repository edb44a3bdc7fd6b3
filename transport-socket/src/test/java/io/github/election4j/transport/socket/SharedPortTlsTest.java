/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.Speaker;
import io.github.election4j.testkit.Allocation;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.transport.socket.tls.CertificateNames;
import io.github.election4j.transport.socket.tls.Proof;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Members of several groups at one address with TLS")
class SharedPortTlsTest {

  private static final int GROUPS = 10;

  @TempDir private Path folder;

  private final Member first = Member.of("a", FreePorts.nextAddress());
  private final Member second = Member.of("b", FreePorts.nextAddress());
  private final List<Node> opened = new ArrayList<>();
  private TestAuthority authority;

  @BeforeEach
  void makeAuthority() throws Exception {
    authority = TestAuthority.named("ours");
  }

  @AfterEach
  void closeAll() {
    opened.forEach(Node::close);
  }

  private TestAuthority.Issued certificate(String id, int groups) throws Exception {
    return authority.issue(
        IntStream.range(0, groups)
            .mapToObj(group -> CertificateNames.uri("group-" + group, id))
            .toArray(String[]::new));
  }

  /** A member of each group that its certificate names. */
  private List<Node> serve(Member member, int groups) throws Exception {
    Path pair = certificate(member.id(), groups).write(folder.resolve(member.id() + ".pem"));
    Path trusted = TestAuthority.trust(folder.resolve(member.id() + "-ca.pem"), authority);
    SocketTransport provider =
        new SocketTransport(Patient.OPTIONS.withTls(TlsMember.tls(pair, trusted).config()));
    List<Node> nodes = new ArrayList<>();
    for (int group = 0; group < groups; group++) {
      nodes.add(Node.serve(provider, "group-" + group, member, 1));
    }
    opened.addAll(nodes);
    return nodes;
  }

  @Test
  @DisplayName(
      "With TLS, groups at one address share a connection, and the caller is authenticated in each"
          + " group")
  void eachGroupIsProvedOnASharedConnection() throws Exception {
    List<Node> here = serve(first, GROUPS);
    List<Node> there = serve(second, GROUPS);

    for (int group = 0; group < GROUPS; group++) {
      assertEquals(group, here.get(group).call(second, group));
      assertEquals(
          new Speaker.Proved(Set.of("a"), false), there.get(group).origins.remove().speaker());
    }

    assertEquals(2, Resources.sockets(here.getFirst().transport));
  }

  @Test
  @DisplayName(
      "On a shared TLS connection, a peer is rejected for any group that the peer's certificate"
          + " does not list")
  void proofDoesNotCarryOverToAnotherGroup() throws Exception {
    List<Node> here = serve(first, GROUPS);
    List<Node> there = serve(second, GROUPS - 1);
    assertEquals(1, here.getFirst().call(second, 1));

    IOException called = assertThrows(IOException.class, () -> here.getLast().call(second, 2));
    IOException started =
        assertThrows(
            IOException.class, () -> Node.serve(there.getFirst().provider, "group-9", second, 1));

    assertTrue(called.getMessage().contains("expected election://group-9/b"), called::getMessage);
    assertTrue(started.getMessage().contains("but not the group 'group-9'"), started::getMessage);
    assertEquals(3, here.getFirst().call(second, 3));
  }

  @Test
  @DisplayName(
      "With TLS, an operator can use one connection for all groups that the operator's certificate"
          + " lists, but for no other group")
  void operatorIsProvedInEachGroup() throws Exception {
    List<Node> there = serve(second, GROUPS);
    Path pair = certificate("a", GROUPS - 1).write(folder.resolve("operator.pem"));
    SocketTls tls = TlsMember.tls(pair, folder.resolve("b-ca.pem"));

    try (OperatorConnection connection = OperatorConnection.to(second, tls)) {
      for (int group = 0; group < GROUPS - 1; group++) {
        connection.ask("group-" + group, new StatusRequest(), Node.TIMEOUT);
        assertEquals(
            new Speaker.Proved(Set.of(), false), there.get(group).origins.remove().speaker());
      }
      assertThrows(
          IOException.class, () -> connection.ask("group-9", new StatusRequest(), Node.TIMEOUT));
    }

    assertTrue(there.getLast().origins.isEmpty());
    assertEquals(1, there.getFirst().provider.statistics().accepted());
  }

  @Test
  @DisplayName(
      "The memory allocated to authenticate a peer for one group does not grow with the number of"
          + " names in the peer's certificate")
  void proofCostDoesNotGrowWithTheNames() throws Exception {
    long few = bytesOfProof(GROUPS);
    long many = bytesOfProof(1_000);

    assertTrue(many < 2 * few, () -> "%d bytes, and %d with few names".formatted(many, few));
  }

  private long bytesOfProof(int groups) throws Exception {
    Function<String, Proof> proofs =
        CertificateNames.URIS.proofsOf(certificate("a", groups).certificate());
    return Allocation.of(() -> assertEquals(Set.of("a"), proofs.apply("group-7").memberIds()));
  }

  /** Replaces the member's certificate by one that also names this group, and starts the group. */
  private Node renewAndServe(Node running, int group) throws Exception {
    Path next = certificate(running.member.id(), group + 1).write(folder.resolve("next"));
    Files.move(next, folder.resolve(running.member.id() + ".pem"), StandardCopyOption.ATOMIC_MOVE);
    Node node = Node.serve(running.provider, "group-" + group, running.member, 1);
    opened.add(node);
    return node;
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "After the certificates are renewed to add a group, the new group connects, and all groups"
          + " share one connection per direction")
  void groupAddedAfterARenewal() throws Exception {
    Node here = serve(first, 1).getFirst();
    Node there = serve(second, 1).getFirst();
    assertEquals(1, here.call(second, 1));
    assertEquals(1, there.call(first, 1));
    FutureTask<Long> held = new FutureTask<>(() -> here.call(second, Node.HELD_ROUND));
    Thread.ofVirtual().start(held);
    Await.until("the call is in flight", () -> there.origins.size() == 2);

    for (int group = 1; group <= 3; group++) {
      Node newHere = renewAndServe(here, group);
      Node newThere = renewAndServe(there, group);
      assertEquals(group, newHere.callUntilAnswered(second, group));
      assertEquals(group, newThere.callUntilAnswered(first, group));
      assertEquals(group, here.call(second, group));
      there.gate.countDown();
      assertEquals(Node.HELD_ROUND, held.get());
    }

    Await.until(
        "the port, and one connection in each direction",
        () -> Resources.sockets(here.transport) == 3,
        () -> Resources.sockets(here.transport));
    for (Node node : opened) {
      assertEquals(List.of(), List.copyOf(node.suspicions));
    }
  }

  @ParameterizedTest(name = "the caller is renewed last: {0}")
  @ValueSource(booleans = {true, false})
  @Tag("thorough")
  @DisplayName(
      "If either side's TLS certificate lacks a new group, the group can connect once that"
          + " certificate is renewed to include it")
  void oneSideIsRenewedLater(boolean caller) throws Exception {
    List<Node> here = serve(first, caller ? 1 : 2);
    List<Node> there = serve(second, caller ? 2 : 1);
    assertEquals(1, here.getFirst().call(second, 1));
    if (!caller) {
      assertThrows(IOException.class, () -> here.getLast().call(second, 2));
    }

    Node added = renewAndServe((caller ? here : there).getFirst(), 1);

    assertEquals(3, (caller ? added : here.getLast()).callUntilAnswered(second, 3));
  }

  @Test
  @DisplayName(
      "A shared TLS connection stays open when a call fails because the peer's certificate does not"
          + " list the call's group")
  void unchangedCertificatesMoveNothing() throws Exception {
    List<Node> here = serve(first, 2);
    Node there = serve(second, 1).getFirst();
    here.getFirst().call(second, 1);

    assertThrows(IOException.class, () -> here.getLast().call(second, 2));
    here.getFirst().call(second, 3);

    assertEquals(there.origins.remove().address(), there.origins.remove().address());
    Await.until("one connection is left", () -> Resources.sockets(there.transport) == 2);
  }
}
