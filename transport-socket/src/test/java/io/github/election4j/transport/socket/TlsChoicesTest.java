/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.testkit.TestAuthority.Issued;
import io.github.election4j.transport.socket.tls.CertificateNames;
import io.github.election4j.transport.socket.tls.KeyPairFile;
import io.github.election4j.transport.socket.tls.OwnKey;
import io.github.election4j.transport.socket.tls.PeerCheck;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("TLS options")
class TlsChoicesTest {

  private static final String OLDER = "TLSv1.2";

  @TempDir private Path folder;

  private final List<AutoCloseable> opened = new ArrayList<>();

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private Node serve(String id, SocketTransport.Builder transport) throws IOException {
    return serve(id, transport.build());
  }

  private Node serve(String id, SocketTransport transport) throws IOException {
    Node node = Node.serve(transport, Member.of(id, FreePorts.nextAddress()), 1);
    opened.add(node);
    return node;
  }

  /** Each has an authority of its own, as a certificate has that was made for its member alone. */
  private static Issued certificate(String id) throws GeneralSecurityException {
    return TestAuthority.named("only " + id).issue(CertificateNames.uri(Node.GROUP, id));
  }

  private SocketTls.Builder tls(Issued own) throws Exception {
    Path pair = own.write(folder.resolve(own.certificate().getSerialNumber() + ".pem"));
    return SocketTls.builder().certificate(pair, pair);
  }

  private static String pin(Issued issued) {
    return PeerCheck.fingerprint(issued.certificate());
  }

  private Node pinning(String id, Issued own, Issued other) throws Exception {
    SocketTls tls = tls(own).pin(pin(other)).build();
    return serve(id, new SocketTransport(Patient.OPTIONS.withTls(tls.config())));
  }

  @Test
  @DisplayName(
      "Without a certificate authority, a member rejects any peer whose certificate fingerprint is"
          + " not pinned")
  void pinsReplaceAnAuthority() throws Exception {
    Issued ofA = certificate("a");
    Issued ofB = certificate("b");
    Node a = pinning("a", ofA, ofB);
    Node b = pinning("b", ofB, ofA);
    assertEquals(1, b.call(a.member, 1));
    assertEquals(2, a.call(b.member, 2));

    // The name is right, and so is what it knows of a.
    Node stranger = pinning("b", certificate("b"), ofA);
    assertThrows(IOException.class, () -> stranger.call(a.member, 3));
    assertEquals(1, a.origins.size());
  }

  @Test
  @DisplayName("A member rejects TLS 1.2 unless allowTls12 is set")
  void tls12IsUsedOnlyIfAllowed() throws Exception {
    Issued own = certificate("a");
    Issued other = certificate("b");
    Node strict = serve("a", Patient.builder().tls(tls(own).pin(pin(other)).build()));
    assertThrows(IOException.class, () -> shakeHands(strict, other));
    Node lenient = serve("a", Patient.builder().tls(tls(own).pin(pin(other)).allowTls12().build()));
    assertEquals(OLDER, shakeHands(lenient, other));
  }

  /** By somebody who speaks the older version alone; the version that was agreed on. */
  private static String shakeHands(Node node, Issued issued) throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    KeyManager key =
        new OwnKey(new KeyPairFile.KeyPair(issued.key(), List.of(issued.certificate())));
    context.init(new KeyManager[] {key}, new TrustManager[] {new TrustsAll()}, null);
    int port = node.transport.port().localAddress().getPort();
    try (SSLSocket socket =
        (SSLSocket)
            context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) Node.TIMEOUT.toMillis());
      socket.setEnabledProtocols(new String[] {OLDER});
      socket.startHandshake();
      return socket.getSession().getProtocol();
    }
  }

  @Test
  @DisplayName(
      "A TLS handshake is aborted when the handshake timeout expires, even if data is still"
          + " arriving")
  void slowHandshakeHitsItsDeadline() throws Exception {
    Issued own = certificate("a");
    Node node =
        serve(
            "a",
            Patient.builder()
                .tls(tls(own).pin(pin(own)).build())
                .handshakeTimeout(Duration.ofMillis(200)));
    try (RawConnection slow = RawConnection.connect(node)) {
      slow.drip(beginningOfHandshake());
    }
    Await.until("it is counted", () -> node.provider.statistics().turnedAway() == 1);
    assertTrue(node.origins.isEmpty());
  }

  private static byte[] beginningOfHandshake() throws Exception {
    SSLEngine engine = SSLContext.getDefault().createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer bytes = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    var _ = engine.wrap(ByteBuffer.allocate(0), bytes);
    return Arrays.copyOf(bytes.array(), bytes.position());
  }
}
