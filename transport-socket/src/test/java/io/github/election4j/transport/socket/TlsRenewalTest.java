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
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The renewal of a shared self-signed certificate that is not marked as an authority")
class TlsRenewalTest {

  private static final String NAMES = "-ext san=uri:election://one/*,uri:election://two/*";

  @TempDir private static Path folder;

  private final List<Node> opened = new ArrayList<>();

  @BeforeAll
  static void createCertificates() throws Exception {
    Keytool keytool = new Keytool(folder.resolve("keys.p12"));
    keytool.create("election", NAMES).write(file("old"));
    keytool.renew("election", "-validity 900 " + NAMES).write(file("renewed"));
    keytool.renew("election", "-dname CN=other " + NAMES).write(file("other-subject"));
    keytool.renew("election", "-startdate -9d -validity 1 " + NAMES).write(file("expired"));
    keytool.renew("election", "-startdate +9d " + NAMES).write(file("future"));
    keytool
        .renew("election", "-ext san=uri:election://one/c,uri:election://two/c")
        .write(file("c"));
    new Keytool(folder.resolve("foreign.p12")).create("election", NAMES).write(file("foreign"));
  }

  @AfterEach
  void closeAll() {
    opened.forEach(Node::close);
  }

  private static Path file(String name) {
    return folder.resolve(name + ".pem");
  }

  private static SocketTls.Builder tls(String name) {
    return SocketTls.builder().certificate(file(name), file(name));
  }

  /** Starts a member in each group, all at one address. */
  private List<Node> serve(String id, SocketTls.Builder tls, String groups) throws IOException {
    SocketTransport provider = new SocketTransport(Patient.OPTIONS.withTls(tls.build().config()));
    Member member = Member.of(id, FreePorts.nextAddress());
    List<Node> nodes = new ArrayList<>();
    for (String group : groups.split(" ", -1)) {
      nodes.add(Node.serve(provider, group, member, 1));
      opened.add(nodes.getLast());
    }
    return nodes;
  }

  private static void assertRejects(List<Node> callers, Member callee, String reason) {
    for (Node caller : callers) {
      IOException rejected = assertThrows(IOException.class, () -> caller.call(callee, 1));
      assertTrue(rejected.getMessage().contains(reason), rejected::getMessage);
    }
  }

  /** Asserts that the members reject the other side both as a server and as a client. */
  private static void assertRejectsBothWays(List<Node> members, List<Node> others, String reason) {
    assertRejects(members, others.getFirst().member, reason);
    for (Node other : others) {
      assertThrows(IOException.class, () -> other.call(members.getFirst().member, 1));
    }
    members.forEach(member -> assertEquals(List.of(), List.copyOf(member.origins)));
  }

  @ParameterizedTest
  @CsvSource({"renewed, one", "renewed, one two", "other-subject, one", "other-subject, one two"})
  @DisplayName("A renewal with the same key works beside the old certificate")
  void sameKey(String renewal, String groups) throws Exception {
    List<Node> old = serve("a", tls("old"), groups);
    List<Node> renewed = serve("b", tls(renewal), groups);

    for (int group = 0; group < old.size(); group++) {
      Node a = old.get(group);
      Node b = renewed.get(group);
      assertEquals(1, a.call(b.member, 1));
      assertEquals(2, b.call(a.member, 2));
      assertEquals(new Speaker.Proved(Set.of("b"), false), a.origins.element().speaker());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"one", "one two"})
  @DisplayName("A renewal with the same key is rejected before and after its validity")
  void datesAreChecked(String groups) throws Exception {
    List<Node> old = serve("a", tls("old"), groups);
    SocketTls expired = tls("expired").build();
    Member a = old.getFirst().member;

    // Only an operator can try an expired certificate, because a member does not start with it.
    for (String group : groups.split(" ", -1)) {
      assertThrows(
          IOException.class,
          () -> SocketTransport.ask(a, group, new StatusRequest(), Node.TIMEOUT, expired));
    }
    assertRejectsBothWays(old, serve("b", tls("future"), groups), "is not valid before");
  }

  @ParameterizedTest
  @ValueSource(strings = {"one", "one two"})
  @DisplayName("A renewal with the same key is rejected for a member that it does not name")
  void namesAreChecked(String groups) throws Exception {
    List<Node> old = serve("a", tls("old"), groups);
    Member c = serve("c", tls("c"), groups).getFirst().member;

    assertRejects(old, Member.of("b", c.address()), "its certificate names election://one/c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"one", "one two"})
  @DisplayName("With an explicit authority, the same key is not enough")
  void authorityDecides(String groups) throws Exception {
    assertRejectsBothWays(
        serve("a", tls("old").authority(file("old")), groups),
        serve("b", tls("other-subject"), groups),
        "is not signed by a trusted certificate authority");
  }

  @ParameterizedTest
  @ValueSource(strings = {"one", "one two"})
  @DisplayName("A certificate with the same subject and names but another key is rejected")
  void otherKey(String groups) throws Exception {
    // This side trusts the members, so that only their own check can fail the handshake.
    SocketTls.Builder foreign = tls("foreign").authority(file("old"));

    assertRejectsBothWays(
        serve("a", tls("old"), groups),
        serve("b", foreign, groups),
        "is not signed by a trusted certificate authority");
  }
}
