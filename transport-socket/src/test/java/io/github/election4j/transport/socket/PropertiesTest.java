/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.PropertySource;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.transport.socket.io.Address;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The socket transport's configuration properties")
class PropertiesTest {

  @TempDir private Path folder;

  private final List<String> faults = new ArrayList<>();
  private final SocketTransport plain = new SocketTransport();

  private SocketTransport with(Map<String, String> values) {
    PropertySource source =
        new PropertySource() {
          @Override
          public Optional<String> value(String key) {
            return Optional.ofNullable(values.get(key));
          }

          @Override
          public void refuse(String key, String found, String rule) {
            faults.add(key + " is " + found);
          }
        };
    return plain.withProperties(source, List.of("g"));
  }

  @Test
  @DisplayName(
      "The socket transport's configuration is unchanged if none of the transport's properties is"
          + " set")
  void none() {
    assertSame(plain, with(Map.of("id", "a")));
  }

  @Test
  @DisplayName("The socket transport's properties can set the bind address and enable TLS")
  void bindAndTls() throws Exception {
    TestAuthority authority = TestAuthority.named("ours");
    String trusted = TestAuthority.trust(folder.resolve("ca.pem"), authority).toString();
    String pair = authority.issue("election://g/a").write(folder.resolve("a.pem")).toString();
    String bind = FreePorts.nextAddress();
    SocketTransport transport =
        with(Map.of("id", "a", "bind", bind, "tls-cert", pair, "tls-ca", trusted));
    assertEquals(List.of(), faults);
    try (Node node = Node.serve(transport, "g", Member.of("a", FreePorts.nextAddress()), 1)) {
      assertEquals(Address.parse(bind).port(), node.transport.port().localAddress().getPort());
      assertTrue(node.transport.port().tls().isPresent());
    }
    with(Map.of("id", "b", "tls-cert", pair, "tls-ca", trusted));
    assertEquals(List.of("tls-cert is '" + pair + "'"), faults);
  }

  @Test
  @DisplayName(
      "Invalid socket transport properties are reported together, and the report never contains a"
          + " password")
  void refused() {
    with(Map.of("bind", "7400", "tls-ca", "ca.pem"));
    with(Map.of("tls-cert", "a.p12", "tls-password", "hunter2"));
    with(Map.of("tls-cert", "a.p12", "tls-password", "~hunter2"));
    assertEquals(
        List.of(
            "bind is '7400'",
            "tls-cert is missing",
            "tls-password is unusable",
            "tls-password is not a path"),
        faults);
  }
}
