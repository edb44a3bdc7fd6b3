/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spi.Speaker;
import io.github.election4j.testkit.TestAuthority.Issued;
import io.github.election4j.transport.socket.tls.PeerCheck;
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

@DisplayName("The extended key usage of a certificate")
class TlsUsageTest {

  private static final String NAMES = "-ext san=uri:election://test/*,uri:election://second/*";

  @TempDir private static Path folder;

  private static Issued serverOnly;

  private final List<Node> opened = new ArrayList<>();

  @BeforeAll
  static void createCertificates() throws Exception {
    Keytool keytool = new Keytool(folder.resolve("keys.p12"));
    keytool.create("ca", "-ext bc:c").write(file("ca"));
    String issued = NAMES + " -signer ca -ext eku=";
    serverOnly = keytool.create("server", issued + "serverAuth");
    serverOnly.write(file("server"));
    keytool.create("client", issued + "clientAuth").write(file("client"));
    keytool.create("both", issued + "serverAuth,clientAuth").write(file("both"));
    keytool.create("self-a", NAMES + " -ext eku=serverAuth").write(file("self-a"));
    keytool.create("self-b", NAMES + " -ext eku=serverAuth").write(file("self-b"));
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

  /** Starts a member in one or two groups at one address, and returns that of the last group. */
  private Node serve(String id, SocketTls.Builder tls, int groups) throws IOException {
    Node first = TlsMember.with(id, tls.build()).node;
    opened.add(first);
    if (groups == 2) {
      opened.add(Node.serve(first.provider, "second", first.member, 1));
    }
    return opened.getLast();
  }

  private void assertConnect(SocketTls.Builder ofA, SocketTls.Builder ofB, int groups)
      throws Exception {
    Node a = serve("a", ofA, groups);
    Node b = serve("b", ofB, groups);
    assertEquals(1, a.call(b.member, 1));
    assertEquals(2, b.call(a.member, 2));
  }

  @ParameterizedTest
  @CsvSource({"server, clientAuth", "client, serverAuth"})
  @DisplayName("A member does not start if its authority has allowed only one usage")
  void oneUsage(String certificate, String missing) {
    SocketTls.Builder tls = tls(certificate).authority(file("ca"));

    IOException refused = assertThrows(IOException.class, () -> serve("a", tls, 1));

    assertTrue(refused.getMessage().contains("usage lacks " + missing), refused::getMessage);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @DisplayName("Members with a pinned certificate need only one usage")
  void pinned(int groups) throws Exception {
    SocketTls.Builder tls = tls("server").pin(PeerCheck.fingerprint(serverOnly.certificate()));

    assertConnect(tls, tls, groups);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @DisplayName("Members with a shared or their own self-signed certificate need only one usage")
  void selfSigned(int groups) throws Exception {
    assertConnect(tls("self-a"), tls("self-a"), groups);
    assertConnect(
        tls("self-a").authority(file("self-b")), tls("self-b").authority(file("self-a")), groups);
  }

  @ParameterizedTest
  @CsvSource({"1, test", "2, second"})
  @DisplayName("An operator needs only clientAuth to ask a member that has both usages")
  void operator(int groups, String group) throws Exception {
    Node a = serve("a", tls("both").authority(file("ca")), groups);
    SocketTls operator = tls("client").authority(file("ca")).build();

    SocketTransport.ask(a.member, group, new StatusRequest(), Node.TIMEOUT, operator);

    assertEquals(new Speaker.Proved(Set.of(), false), a.origins.element().speaker());
  }
}
