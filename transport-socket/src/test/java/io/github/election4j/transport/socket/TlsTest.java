/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.Speaker;
import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.testkit.TestAuthority.Validity;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.tls.CertificateNames;
import io.github.election4j.transport.socket.tls.KeyPairFile;
import io.github.election4j.transport.socket.tls.Keys;
import io.github.election4j.transport.socket.tls.OwnKey;
import io.github.election4j.transport.socket.tls.PeerCheck;
import io.github.election4j.transport.socket.wiring.PortInternals;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The socket transport with TLS")
class TlsTest {

  @TempDir private Path folder;

  private final List<AutoCloseable> opened = new ArrayList<>();
  private TestAuthority authority;
  private Path trusted;

  @BeforeEach
  void makeAuthority() throws Exception {
    authority = TestAuthority.named("ours");
    trusted = TestAuthority.trust(folder.resolve("ca.pem"), authority);
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private Path write(String name, TestAuthority.Issued issued) throws Exception {
    return issued.write(folder.resolve(name + ".pem"));
  }

  private SocketTls tls(String name, String... names) throws Exception {
    return TlsMember.tls(write(name, authority.issue(names)), trusted);
  }

  private static String uri(String id) {
    return CertificateNames.uri(Node.GROUP, id);
  }

  private TlsMember keep(TlsMember member) {
    opened.add(member);
    return member;
  }

  private TlsMember serve(String id) throws Exception {
    return keep(TlsMember.with(id, tls(id, uri(id))));
  }

  private static void expectNoCall(TlsMember from, TlsMember to) {
    assertThrows(IOException.class, () -> from.node.call(to.member(), 1));
    assertTrue(to.node.origins.isEmpty());
  }

  @Test
  @DisplayName(
      "With TLS, members can call each other, and a caller is authenticated as its member id but"
          + " not as an operator")
  void membersProveTheirIds() throws Exception {
    TlsMember a = serve("a");
    TlsMember b = serve("b");
    assertEquals(1, b.node.call(a.member(), 1));
    assertEquals(2, a.node.call(b.member(), 2));
    assertEquals(new Speaker.Proved(Set.of("b"), false), a.node.origins.element().speaker());
    assertEquals(List.of(), a.lines);
    assertEquals(List.of(), b.lines);
  }

  /** A session ticket with both certificates would be too large. */
  @Test
  @DisplayName("Members can call each other with a certificate that names 1,300 groups")
  void certificateOfManyGroups() throws Exception {
    Stream<String> shards = IntStream.range(1, 1300).mapToObj("election://shard-%d/*"::formatted);
    SocketTls shared =
        tls("shared", Stream.concat(Stream.of(uri("*")), shards).toArray(String[]::new));
    TlsMember a = keep(TlsMember.with("a", shared));
    TlsMember b = keep(TlsMember.with("b", shared));

    assertEquals(1, b.node.call(a.member(), 1));
    assertEquals(2, a.node.call(b.member(), 2));
  }

  @Test
  @DisplayName(
      "Any member can use a wildcard certificate as client or server, and is authenticated as just"
          + " the id that it claims in the handshake")
  void wildcardServesEachMember() throws Exception {
    SocketTls shared = tls("shared", uri("*"));
    TlsMember a = keep(TlsMember.with("a", shared));
    TlsMember b = keep(TlsMember.with("b", shared));
    TlsMember c = serve("c");
    assertThrows(IOException.class, () -> b.node.call(Member.of("x", a.member().address()), 1));
    assertTrue(a.node.origins.isEmpty());

    assertEquals(1, a.node.call(b.member(), 1));
    assertEquals(new Speaker.Proved(Set.of("a"), false), b.node.origins.element().speaker());
    assertEquals(2, a.node.call(c.member(), 2));
    assertEquals(3, c.node.call(a.member(), 3));
  }

  @Test
  @DisplayName(
      "A caller with a wildcard certificate can request the status, but is not authenticated as"
          + " an operator")
  void wildcardIsNoOperator() throws Exception {
    SocketTls shared = tls("shared", uri("*"));
    TlsMember a = keep(TlsMember.with("a", shared));
    SocketTransport.ask(a.member(), Node.GROUP, new StatusRequest(), Node.TIMEOUT, shared);
    assertEquals(new Speaker.Proved(Set.of(), false), a.node.origins.element().speaker());
  }

  @Test
  @DisplayName(
      "A wildcard certificate from an untrusted authority is rejected both as a client and as a"
          + " server certificate")
  void wildcardOfAnotherAuthorityIsRefused() throws Exception {
    TlsMember a = keep(TlsMember.with("a", tls("shared", uri("*"))));
    Path foreign = write("foreign", TestAuthority.named("theirs").issue(uri("*")));
    TlsMember b = keep(TlsMember.with("b", TlsMember.tls(foreign, trusted)));
    expectNoCall(b, a);
    expectNoCall(a, b);
    a.expectLine("is not signed by a trusted certificate authority");
  }

  @Test
  @DisplayName(
      "A wildcard certificate for another group is rejected both as a client and as a server"
          + " certificate")
  void wildcardOfAnotherGroupIsRefused() throws Exception {
    TlsMember a = keep(TlsMember.with("a", tls("shared", uri("*"))));
    SocketTls foreign = tls("foreign", "election://other/*");
    IOException unusable =
        assertThrows(IOException.class, () -> TlsMember.with("10.0.0.1:7400", foreign));
    assertTrue(
        unusable.getMessage().contains("but not the group 'test'; expected election://test/* or"),
        unusable::getMessage);

    // A user's context is not checked at the start, so only the other side can refuse it.
    SSLContext unchecked = contextOf(authority.issue("election://other/*"));
    TlsMember b = keep(TlsMember.with("b", SocketTls.builder().context(unchecked).build()));
    expectNoCall(b, a);
    expectNoCall(a, b);
    a.expectLine("its certificate names election://other/*; expected");
  }

  @Test
  @DisplayName(
      "With TLS, an operator's certificate grants the operator role, and the operator's client"
          + " rejects a server with the wrong member id")
  void operatorProvesItsRole() throws Exception {
    TlsMember a = serve("a");
    SocketTls operator = tls("operator", CertificateNames.operatorUri(Node.GROUP));
    SocketTransport.ask(a.member(), Node.GROUP, new StatusRequest(), Node.TIMEOUT, operator);
    assertEquals(new Speaker.Proved(Set.of(), true), a.node.origins.element().speaker());
    Member other = Member.of("b", a.member().address());
    IOException wrong =
        assertThrows(
            IOException.class,
            () ->
                SocketTransport.ask(
                    other, Node.GROUP, new StatusRequest(), Node.TIMEOUT, operator));
    assertTrue(wrong.getMessage().contains("names election://test/a"), wrong.getMessage());
    a.expectLine("connection rejected: its certificate names election://test/a; expected");
  }

  @Test
  @DisplayName(
      "An operator's client retries if its first TLS handshake is aborted for being too slow")
  void operatorRetriesAHandshakeThatWasCutOff() throws Exception {
    TlsMember a = serve("a");
    SocketTls operator = tls("operator", CertificateNames.operatorUri(Node.GROUP));
    try (ServerSocket door = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread relay = Thread.startVirtualThread(new FutureTask<>(() -> cutFirst(door, a.member())));
      Member behind = Member.of("a", "127.0.0.1:" + door.getLocalPort());
      SocketTransport.ask(behind, Node.GROUP, new StatusRequest(), Node.TIMEOUT, operator);
      assertEquals(1, a.node.origins.size());
      relay.join();
    }
  }

  /** Lets only the second who comes through to a member, until that one leaves. */
  private static long cutFirst(ServerSocket door, Member member) throws IOException {
    try (Socket first = door.accept()) {
      assertTrue(first.getInputStream().read() >= 0);
    }
    Address address = Address.parse(member.address());
    try (Socket second = door.accept();
        Socket inner = new Socket(InetAddress.getLoopbackAddress(), address.port())) {
      Thread.startVirtualThread(new FutureTask<>(() -> passOn(second, inner)));
      return inner.getInputStream().transferTo(second.getOutputStream());
    }
  }

  private static long passOn(Socket from, Socket to) throws IOException {
    long bytes = from.getInputStream().transferTo(to.getOutputStream());
    to.shutdownOutput();
    return bytes;
  }

  @Test
  @DisplayName(
      "If a member uses another member's certificate, calls fail in both directions, and both sides"
          + " log the reason")
  void reportsTheCertificateOfAnotherMember() throws Exception {
    TlsMember a = serve("a");
    // It may speak as both, and says that it is c: only the dialled side sees b alone.
    TlsMember c = keep(TlsMember.with("c", tls("c", uri("c"))));
    TlsMember liar =
        keep(
            TlsMember.with(
                "x", SocketTls.builder().context(contextOf(authority.issue(uri("b")))).build()));
    expectNoCall(liar, a);
    a.expectLine("the certificate does not name member 'x'");
    liar.expectLine("the certificate does not name member 'x'");
    expectNoCall(c, liar);
    c.expectLine("its certificate names election://test/b; expected election://test/x");
    liar.expectLine("its certificate names election://test/b; expected election://test/x");
  }

  private SSLContext contextOf(TestAuthority.Issued issued) throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {
          new OwnKey(new KeyPairFile.KeyPair(issued.key(), List.of(issued.certificate())))
        },
        new TrustManager[] {PeerCheck.authorities(KeyPairFile.certificates(trusted))},
        null);
    return context;
  }

  private void expectRefused(TestAuthority.Issued issued, String atA, String atOther)
      throws Exception {
    TlsMember a = serve("a");
    // A context that is handed in is not looked at before the start.
    TlsMember b = keep(TlsMember.with("b", SocketTls.builder().context(contextOf(issued)).build()));
    expectNoCall(b, a);
    a.expectLine(atA);
    b.expectLine(atOther);
    a.lines.clear();
    b.lines.clear();
    // Each host is logged once, so that the way back is between two others.
    TlsMember d = serve("d");
    expectNoCall(d, b);
    d.expectLine(atA);
  }

  @Test
  @DisplayName("An expired certificate is refused, and both sides log the failure")
  void reportsAnExpiredCertificate() throws Exception {
    expectRefused(
        authority.issue(new Validity(-7_200, -3_600), uri("b")),
        "its certificate expired at",
        "the peer rejected this side's certificate");
  }

  @Test
  @DisplayName("A certificate that is not yet valid is refused, and both sides log the failure")
  void reportsACertificateNotYetValid() throws Exception {
    expectRefused(
        authority.issue(new Validity(3_600, 7_200), uri("b")),
        "its certificate is not valid before",
        "the peer rejected this side's certificate");
  }

  @Test
  @DisplayName(
      "A certificate from an untrusted authority is refused, and both sides log the failure")
  void reportsAnUnknownAuthority() throws Exception {
    expectRefused(
        TestAuthority.named("theirs").issue(uri("b")),
        "its certificate, issued by 'CN=theirs', is not signed by a trusted certificate authority",
        "the peer rejected this side's certificate");
  }

  @Test
  @DisplayName("A certificate for another group is refused, and both sides report the reason")
  void reportsTheCertificateOfAnotherGroup() throws Exception {
    TlsMember a = serve("a");
    SocketTls other = tls("b", CertificateNames.uri("other", "b"));
    IOException refused =
        assertThrows(
            IOException.class,
            () ->
                SocketTransport.ask(a.member(), "other", new StatusRequest(), Node.TIMEOUT, other));
    assertTrue(refused.getMessage().contains("election://test/a"), refused.getMessage());
    a.expectLine("its certificate names election://other/b; expected a member or an operator");
  }

  @Test
  @DisplayName(
      "If a member without TLS calls a member with TLS, the call fails and both sides log the"
          + " mismatch")
  void reportsAPlainCallerAtATlsPort() throws Exception {
    TlsMember a = serve("a");
    TlsMember b = keep(TlsMember.plain("b"));
    expectNoCall(b, a);
    a.expectLine("the peer uses plain TCP, but this side uses TLS");
    b.expectLine("this member requires TLS");
  }

  @Test
  @DisplayName(
      "If a member with TLS calls a member without TLS, the call fails and both sides log the"
          + " mismatch")
  void reportsATlsCallerAtAPlainPort() throws Exception {
    TlsMember a = keep(TlsMember.plain("a"));
    TlsMember b = serve("b");
    expectNoCall(b, a);
    a.expectLine("the peer uses TLS, but this side has no certificate");
    b.expectLine("the peer uses plain TCP, but this side uses TLS");
  }

  @Test
  @DisplayName(
      "A member with an expired certificate does not start, and a running member rejects an"
          + " operator's expired certificate")
  void memberDoesNotStartWithAnExpiredCertificate() throws Exception {
    Validity past = new Validity(-7_200, -3_600);
    SocketTls old = TlsMember.tls(write("a", authority.issue(past, uri("a"))), trusted);
    IOException refused = assertThrows(IOException.class, () -> TlsMember.with("a", old));
    assertTrue(refused.getMessage().contains("the certificate expired at"), refused::getMessage);

    TlsMember a = serve("a");
    String operatorName = CertificateNames.operatorUri(Node.GROUP);
    SocketTls operator =
        TlsMember.tls(write("operator", authority.issue(past, operatorName)), trusted);
    IOException answered =
        assertThrows(
            IOException.class,
            () ->
                SocketTransport.ask(
                    a.member(), Node.GROUP, new StatusRequest(), Node.TIMEOUT, operator));
    assertInstanceOf(RequestRefusedException.class, answered.getCause().getCause());
    a.expectLine("its certificate expired at");
  }

  @Test
  @DisplayName(
      "An operator's certificate for one group does not give access to another group on the same"
          + " port")
  void operatorRoleIsPerGroup() throws Exception {
    TlsMember a = keep(TlsMember.with("a", tls("a", uri("a"), CertificateNames.uri("other", "a"))));
    Node other = Node.serve(a.node.provider, "other", a.member(), 1);
    opened.add(other);
    assertSame(a.node.transport.port(), other.transport.port());
    SocketTls operator =
        SocketTls.builder()
            .context(contextOf(authority.issue(CertificateNames.operatorUri(Node.GROUP))))
            .build();
    Request status = new StatusRequest();
    SocketTransport.ask(a.member(), Node.GROUP, status, Node.TIMEOUT, operator);
    assertThrows(
        IOException.class,
        () -> SocketTransport.ask(a.member(), "other", status, Node.TIMEOUT, operator));
    assertTrue(other.origins.isEmpty());
  }

  @Test
  @DisplayName(
      "A member warns before its certificate expires, and publishes the expiry time as a counter")
  void warnsOfExpiryAndExportsIt() throws Exception {
    Validity validity = new Validity(-(5 << 20), 40 * 86_400);
    TestAuthority.Issued issued = authority.issue(validity, uri("a"));
    Keys context = new Keys(contextOf(issued), List.of(issued.certificate()), false);
    Instant end = issued.certificate().getNotAfter().toInstant();
    Instant now = end.minus(Duration.ofDays(40));
    Map<Integer, String> told = new TreeMap<>();
    for (int days = 0; days <= 41; days++) {
      int day = days;
      context
          .expiryWarning(now.plus(Duration.ofDays(days)))
          .ifPresent(warning -> told.putIfAbsent(warning.hashCode(), day + " " + warning));
    }
    assertEquals(4, told.size(), told::toString);
    for (String first : List.of("10 .* 30 days", "33 .* 7 days", "39 .* 1 days", "40 .* expired")) {
      assertTrue(
          told.values().stream().anyMatch(line -> line.matches(first + ".*")), told::toString);
    }
    TlsMember a = keep(TlsMember.with("a", TlsMember.tls(write("a", issued), trusted)));
    assertEquals(
        end.getEpochSecond(), a.node.transport.counters().get("certificate-expires-epoch-seconds"));
  }

  @Test
  @DisplayName("A member does not start with a certificate that lacks the member's name")
  void memberDoesNotStartUnlessItsCertificateNamesIt() throws Exception {
    SocketTls other = tls("b", uri("b"));
    IOException refused = assertThrows(IOException.class, () -> TlsMember.with("a", other));
    assertEquals(
        "the certificate names election://test/b; expected election://test/a among its subject's"
            + " alternative names",
        refused.getMessage());
    IOException ofReplica =
        assertThrows(IOException.class, () -> TlsMember.with("10.0.0.1:7400", other));
    assertTrue(
        ofReplica.getMessage().endsWith("or election://test/* for all replicas"),
        ofReplica::getMessage);
  }

  @Test
  @DisplayName("A member whose certificate is for other groups is told these groups and its own")
  void certificateOfOtherGroups() throws Exception {
    SocketTls other = tls("a", "election://x/*", "election://x?role=operator", "election://y/a");
    IOException refused = assertThrows(IOException.class, () -> TlsMember.with("a", other));
    assertEquals(
        "the certificate names the groups 'x', 'y', but not the group 'test'; expected"
            + " election://test/* or election://test/a among its subject's alternative names."
            + " Create a certificate with one of these names, or correct the group",
        refused.getMessage());
  }

  @Test
  @DisplayName("Neither side warns of a handshake that ends after the port's last member has left")
  void closeDuringHandshake() throws Exception {
    TlsMember a = serve("a");
    TlsMember b = serve("b");
    assertEquals(1, serve("c").node.call(a.member(), 1)); // The port accepts connections.

    PortInternals.remove(a.node.transport);
    try {
      assertThrows(IOException.class, () -> b.node.call(a.member(), 2));
      // The loop reports closed connections in order, so the first has been reported after this.
      assertThrows(IOException.class, () -> serve("d").node.call(a.member(), 3));
    } finally {
      PortInternals.restore(a.node.transport);
    }

    assertEquals(List.of(), a.lines);
    assertEquals(List.of(), b.lines);
  }
}
