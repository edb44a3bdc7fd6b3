/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.PropertySource;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.transport.socket.io.Address;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The socket transport's configuration properties")
class PropertiesTest {

  @TempDir private Path folder;

  private final List<String> faults = new ArrayList<>();
  private final List<String> rules = new ArrayList<>();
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
            rules.add(rule);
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

  static Stream<String> encodedKeys() throws Exception {
    TestAuthority.Issued issued = TestAuthority.named("ours").issue("election://g/a");
    byte[] pem = (issued.keyPem() + issued.certificatePem()).getBytes(StandardCharsets.US_ASCII);
    byte[] der = issued.key().getEncoded();
    byte[] bare = Arrays.copyOfRange(der, der.length - 32, der.length);
    Stream<String> encoded =
        Stream.of(pem, der, bare)
            .flatMap(bytes ->
                Stream.of(
                    Base64.getEncoder().encodeToString(bytes),
                    Base64.getMimeEncoder().encodeToString(bytes),
                    Base64.getUrlEncoder().withoutPadding().encodeToString(bytes),
                    HexFormat.of().formatHex(bytes),
                    "/" + Base64.getEncoder().encodeToString(bytes),
                    "base64:" + Base64.getEncoder().encodeToString(bytes)));
    return Stream.concat(
        Stream.of(issued.keyPem(), URLEncoder.encode(issued.keyPem(), StandardCharsets.UTF_8)),
        encoded);
  }

  @ParameterizedTest(name = "encoding {index}")
  @MethodSource("encodedKeys")
  @DisplayName("A key in place of a path is refused, and is not shown in any encoding")
  void keyIsNotShown(String key) {
    with(Map.of("tls-cert", key));
    with(Map.of("tls-cert", "a.pem", "tls-key", key));
    with(Map.of("tls-cert", "a.pem", "tls-ca", key));

    assertEquals(
        List.of(
            "tls-cert is not a readable file",
            "tls-key is not a readable file",
            "tls-ca is not a readable file"),
        faults);
    rules.forEach(rule -> assertFalse(rule.contains(key.substring(8, 24)), rule));
  }

  @Test
  @DisplayName("A mistyped path is shown if the part that does not exist is too short for a key")
  void mistypedPathIsShown() throws Exception {
    Path existing = Files.createDirectory(folder.resolve("d".repeat(50)));
    String shown = existing.resolve("x".repeat(37)).toString();

    with(Map.of("tls-cert", shown));
    with(Map.of("tls-cert", shown + "x"));
    with(Map.of("tls-cert", "x".repeat(38)));

    assertEquals(
        List.of(
            "tls-cert is '" + shown + "'",
            "tls-cert is not a readable file",
            "tls-cert is '" + "x".repeat(38) + "'"),
        faults);
  }
}
