/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The command-line options for members and groups")
class ClusterOptionsTest {

  @Test
  @DisplayName(
      "--member accepts host names, IPv4 addresses and IPv6 addresses, and keeps the order of the"
          + " members")
  void readsMembers() throws UsageException {
    assertEquals(
        List.of(
            Member.of("c", "db.example:7400"),
            Member.of("a", "10.0.0.1:7400"),
            Member.of("b", "[2001:db8::1]:65535")),
        read("c=db.example:7400", "a=10.0.0.1:7400", "b=[2001:db8::1]:65535"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "=h:1", "a=h:", "a=:1", "a=h:0", "a=h:65536"})
  @DisplayName("--member refuses a value that does not have the form ID=HOST:PORT")
  void refusesOtherForms(String text) {
    assertWording("--member: other form", fault(text).replace("'" + text + "'", "'TEXT'"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a=", "a=h", "a=h:x", "a:1=h"})
  @DisplayName("The refusal of an address without a numeric port mentions custom transports")
  void refusesOtherAddresses(String text) {
    assertWording("--member: other address", fault(text).replace("'" + text + "'", "'TEXT'"));
  }

  @Test
  @DisplayName(
      "ClusterOptions.find() returns the member with the given id, and nothing for an unknown id")
  void finds() throws UsageException {
    List<Member> members = read("a=h:1", "b=h:2");
    assertEquals(Optional.of(Member.of("b", "h:2")), ClusterOptions.find(members, "b"));
    assertEquals(Optional.empty(), ClusterOptions.find(members, "c"));
  }

  @Test
  @DisplayName(
      "Group names are read from --group, ELECTION_GROUP or a --groups file, and an invalid,"
          + " empty or UTF-16 file is rejected")
  void groups(@TempDir Path folder) throws Exception {
    assertEquals(List.of("default"), groups(Map.of()));
    assertEquals(List.of("b", "a"), groups(Map.of("ELECTION_GROUP", "c"), "--group=b,a,b"));
    assertEquals(List.of("a", "b"), groups(Map.of("ELECTION_GROUP", "a, b")));
    Path file = folder.resolve("groups.csv");
    String text =
        "\uFEFF# shards\r\norders-1, orders-2,\r\n\r\n\"orders-3\"\u00a0# old\r\norders-1";
    Files.writeString(file, text);
    String named = "--groups=" + file;
    List<String> orders = List.of("orders-1", "orders-2", "orders-3");
    assertEquals(orders, groups(Map.of("ELECTION_GROUP", "c"), named));
    assertEquals(4, groups(Map.of(), named, "--group", "c").size());
    Files.writeString(file, "a\nb c\n");
    UsageException wrong = assertThrows(UsageException.class, () -> groups(Map.of(), named));
    assertTrue(wrong.getMessage().startsWith(file + ":2: 'b c'"), wrong::getMessage);
    Files.writeString(file, "# none\n");
    wrong = assertThrows(UsageException.class, () -> groups(Map.of(), named));
    assertWording("groups file: no names", wrong.getMessage());
    Files.write(file, "a\n".getBytes(StandardCharsets.UTF_16));
    wrong = assertThrows(UsageException.class, () -> groups(Map.of(), named));
    assertWording("groups file: UTF-16", wrong.getMessage());
  }

  private static List<String> groups(Map<String, String> environment, String... words)
      throws UsageException {
    Options options = ClusterOptions.addGroupsTo(Options.COMMON, "a member");
    return ClusterOptions.groups(options.parse(List.of(words), environment));
  }

  private static List<Member> read(String... members) throws UsageException {
    List<String> words = new ArrayList<>();
    for (String member : members) {
      words.addAll(List.of("--member", member));
    }
    Options options = ClusterOptions.addTo(Options.COMMON, "a member");
    return ClusterOptions.read(options.parse(words, Map.of()));
  }

  private static String fault(String... members) {
    return assertThrows(UsageException.class, () -> read(members)).getMessage();
  }

  @Test
  @DisplayName("A URL in ELECTION_MEMBERS is rejected with a message that mentions the variable")
  void namesTheVariable() throws UsageException {
    Arguments arguments =
        ClusterOptions.addTo(Options.COMMON, "a member")
            .parse(List.of(), Map.of("ELECTION_MEMBERS", "a=http://h:1"));
    String fault =
        assertThrows(UsageException.class, () -> ClusterOptions.read(arguments)).getMessage();
    assertWording("--member: URL in the variable", fault);
  }

  @Test
  @DisplayName(
      "The --members option of election recover accepts any transport's address, such as a"
          + " udp:// URL")
  void otherTransport() throws UsageException {
    assertEquals(
        List.of(Member.of("a", "udp://h:1")),
        ClusterOptions.readAll(
            "--members", List.of("a=udp://h:1"), new Arguments(List.of(), List.of())));
  }

  @Test
  @DisplayName("A member address without a port is accepted only for a custom transport")
  void addressOfCustomTransport() throws UsageException {
    Arguments arguments = new Arguments(List.of(), List.of());
    assertThrows(UsageException.class, () -> ClusterOptions.readOne("add", "a=jobs.a", arguments));

    arguments.put("transport", List.of("broker"), Arguments.Source.of("--transport"));

    assertEquals(Member.of("a", "jobs.a"), ClusterOptions.readOne("add", "a=jobs.a", arguments));
  }
}
