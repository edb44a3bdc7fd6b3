/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.transport.socket.SocketTls;
import io.github.election4j.transport.socket.SocketTransport;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The TLS options")
class TlsOptionsTest {

  @TempDir private Path folder;

  private static Optional<SocketTls> read(Map<String, String> environment, String... words)
      throws UsageException {
    Arguments arguments =
        TransportArguments.addTo(Options.COMMON).parse(List.of(words), environment);
    return TransportArguments.tls(arguments);
  }

  private static void assertRefused(String entry, String... words) {
    assertRefused(entry, Map.of(), words);
  }

  private static void assertRefused(String entry, Map<String, String> variables, String... words) {
    UsageException refused = assertThrows(UsageException.class, () -> read(variables, words));
    assertWording("TLS: " + entry, refused.getMessage());
  }

  @Test
  @DisplayName("TLS is off if no TLS option is given")
  void none() throws Exception {
    assertEquals(Optional.empty(), read(Map.of()));
  }

  @Test
  @DisplayName(
      "TLS can be configured by options or environment variables, with either a certificate"
          + " authority or pinned certificates, but not both")
  void both() throws Exception {
    TestAuthority authority = TestAuthority.named("ours");
    String trusted = TestAuthority.trust(folder.resolve("ca.pem"), authority).toString();
    String pair = authority.issue("election://g/a").write(folder.resolve("a.pem")).toString();
    assertTrue(read(Map.of(), "--tls-cert", pair, "--tls-ca", trusted).isPresent());
    assertTrue(
        read(Map.of("ELECTION_TLS_CERT", pair, "ELECTION_TLS_PIN", "00".repeat(32))).isPresent());
    assertRefused(
        "authority and pins",
        "--tls-cert",
        pair,
        "--tls-ca",
        trusted,
        "--tls-pin",
        "00".repeat(32));
  }

  @Test
  @DisplayName(
      "The error message for an invalid TLS file identifies the option that refers to the file, and"
          + " never contains a password")
  void places() throws Exception {
    TestAuthority authority = TestAuthority.named("ours");
    String pair = authority.issue("election://g/a").write(folder.resolve("a.pem")).toString();
    String other = Files.writeString(folder.resolve("other"), "nothing").toString();
    assertRefused("empty authority", "--tls-cert", pair, "--tls-ca", other);
    assertRefused(
        "empty key", "--tls-cert", pair, "--tls-key", other, "--tls-pin", "00".repeat(32));
    String large = Files.writeString(folder.resolve("large"), "x".repeat(1_025)).toString();
    assertRefused("long password", "--tls-cert", pair, "--tls-password", large);
    UsageException itself =
        assertThrows(
            UsageException.class,
            () -> read(Map.of(), "--tls-cert", pair, "--tls-password", "hunter2"));
    assertFalse(itself.getMessage().contains("hunter2"), itself::getMessage);
  }

  @Test
  @DisplayName(
      "A member rejects its own certificate if the certificate was issued to another member, has"
          + " expired, or is valid only for servers")
  void ofMember() throws Exception {
    TestAuthority authority = TestAuthority.named("ours");
    String trusted = TestAuthority.trust(folder.resolve("ca.pem"), authority).toString();
    Path pair = folder.resolve("a.pem");
    authority.issue("election://g/a").write(pair);
    assertTrue(ofMember("a", pair, trusted).isPresent());
    UsageException wrong = assertThrows(UsageException.class, () -> ofMember("b", pair, trusted));
    assertWording("TLS: other member", wrong.getMessage());
    authority.issue(new TestAuthority.Validity(-9, -1), "election://g/a").write(pair);
    UsageException expired = assertThrows(UsageException.class, () -> ofMember("a", pair, trusted));
    assertWording(
        "TLS: expired", expired.getMessage().replaceAll("\\d{4}-[-\\d]+T[\\d:.]+Z", "TIME"));
    authority.issueForServers("election://g/a").write(pair);
    UsageException half = assertThrows(UsageException.class, () -> ofMember("a", pair, trusted));
    assertWording("TLS: for servers only", half.getMessage());
  }

  private static Optional<SocketTls> ofMember(String id, Path pair, String trusted)
      throws UsageException {
    List<String> words = List.of("--id", id, "--tls-cert", pair.toString(), "--tls-ca", trusted);
    Arguments arguments =
        TransportArguments.addTo(Options.COMMON.add("id ID | ")).parse(words, Map.of());
    arguments.read(properties -> new SocketTransport().withProperties(properties, List.of("g")));
    return TransportArguments.tls(arguments);
  }

  @Test
  @DisplayName(
      "Incomplete TLS options, a missing file and an invalid --tls-pin are each rejected"
          + " with advice on how to fix the problem")
  void refused() throws Exception {
    String missing = folder.resolve("missing").toString();
    assertRefused("authority alone", "--tls-ca", missing);
    Path issued =
        TestAuthority.named("ours").issue("election://g/a").write(folder.resolve("a.pem"));
    assertRefused("certificate alone", "--tls-cert", issued.toString());
    assertRefused("missing file", "--tls-cert", missing, "--tls-ca", missing);
    assertRefused(
        "missing password", "--tls-cert", missing, "--tls-password", missing, "--tls-ca", missing);
    UsageException first =
        assertThrows(
            UsageException.class, () -> read(Map.of(), "--tls-cert", missing, "--tls-ca", "~/ca"));
    assertEquals(1, first.reasons().size(), first::getMessage);
    assertRefused("invalid pin", "--tls-cert", missing, "--tls-pin", "x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  @DisplayName(
      "A certificate or password file in UTF-16 or UTF-32 is rejected with the advice to use UTF-8")
  void encodings(String encoding) throws Exception {
    Path pair = TestAuthority.named("ours").issue("election://g/a").write(folder.resolve("a.pem"));
    String text = Files.readString(pair);
    Path wide = Files.writeString(folder.resolve("wide"), text, Charset.forName(encoding));
    assertRefused("authority in another encoding", "--tls-cert=" + pair, "--tls-ca=" + wide);
    Files.writeString(wide, text);
    Files.writeString(wide, text, Charset.forName(encoding), StandardOpenOption.APPEND);
    assertRefused("authority in another encoding", "--tls-cert=" + pair, "--tls-ca=" + wide);
    Files.writeString(wide, "hunter2", Charset.forName(encoding));
    assertRefused("password in another encoding", "--tls-cert=" + pair, "--tls-password=" + wide);
  }

  @Test
  @DisplayName(
      "A certificate that was copied from JSON is refused with a message about the escaped"
          + " line breaks")
  void escapedLineBreaks() throws Exception {
    Path pair = TestAuthority.named("ours").issue("election://g/a").write(folder.resolve("a.pem"));
    Files.writeString(pair, Files.readString(pair).replace("\n", "\\n"));
    UsageException refused =
        assertThrows(
            UsageException.class, () -> read(Map.of(), "--tls-cert=" + pair, "--tls-ca=" + pair));
    assertWording("TLS: escaped line breaks", refused.getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"cert", "key", "ca"})
  @DisplayName("A key in Base64 is refused as an option and as a variable, and is not shown")
  void encodedKey(String setting) throws Exception {
    String pem = TestAuthority.named("ours").issue("election://g/a").keyPem();
    String key = Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
    Map<String, String> variables = new HashMap<>(Map.of("ELECTION_TLS_CERT", "a.pem"));

    assertRefused("key as --tls-" + setting, variables, "--tls-" + setting, key);
    variables.put("ELECTION_TLS_" + setting.toUpperCase(Locale.ROOT), key);
    assertRefused("key as the variable of tls-" + setting, variables);
  }

  @ParameterizedTest
  @CsvSource({
    "a URL, classpath:%s",
    "a tilde, ~/%s",
    "a variable, ${SECRETS}/%s",
    "quotes, \"/%s\""
  })
  @DisplayName("The refusal of a long path names the mistake in it, and does not show the path")
  void longPath(String mistake, String form) {
    String path = form.formatted("certificates/production/election/cluster.pem");

    assertRefused("long path with " + mistake, "--tls-cert", path);
  }

  @Test
  @DisplayName("A key is not shown if the shell has split it, or if a carriage return follows it")
  void keyAmongWords() {
    assertRefused("split key", "--tls-key", "SECRET1", "SECRET2");
    assertRefused("key with a carriage return", "--tls-key", "SECRET\r");
    assertRefused("key with a carriage return", "--tls-key=SECRET\r");
  }
}
