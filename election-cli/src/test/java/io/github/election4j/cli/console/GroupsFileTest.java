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

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The file of group names for --groups")
class GroupsFileTest {

  private final List<String> warnings = new ArrayList<>();

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "g1\ng2\ng3",
        "  g1  # one\f\u2028two\r\r\n\t'g2'\t#two\ng3\ng1\n",
        "\"# title\",,\ng1,,\n,,\n\"g2\";\ng3\t\n",
        "g1, g2, g3\n",
        "\uFEFFg1;g2\tg3\r\n"
      })
  @DisplayName("Comments, quotes and empty spreadsheet cells in a --groups file are ignored")
  void reads(String text) throws Exception {
    assertEquals(List.of("g1", "g2", "g3"), read(text));
    assertEquals(List.of(), warnings);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "g2,billing",
        "g2;billing",
        "g2\tbilling",
        "2,10",
        "g2,g3",
        "g2 billing",
        ",billing",
        "g#2",
        ";g2",
        "g2 ; g3",
        "g2\t;g3",
        "// g2",
        "!g2",
        "g2 -- old",
        "REM g2",
        "- g2",
        "groups:",
        "Europe:",
        "g2:, g3:",
        "[\"g2\", \"g3\"]",
        "\"g2",
        "\u201cg2\u201d",
        "g2\\",
        "g-%i",
        "${G}"
      })
  @DisplayName(
      "An ambiguous line in a --groups file is rejected with a message that contains the line"
          + " number and the expected format")
  void refuses(String line) {
    String fault = fault("g1\n" + line + "\n");
    assertTrue(fault.startsWith(file() + ":2: '"), fault);
    assertWording("groups file: " + line, fault);
  }

  @Test
  @DisplayName(
      "If a --groups file has many errors, only the first error is reported, and the message does"
          + " not reveal secrets from the file")
  void manyFaults() {
    String fault = fault("TOKEN=hunter2\n".repeat(8));
    assertWording("groups file: many faults", fault);
    assertFalse(fault.contains("hunter2") || fault.contains(":2:"), fault);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE", "UTF-32", "ISO-8859-1"})
  @DisplayName(
      "A --groups file in UTF-16, UTF-32 or Latin-1 is rejected with the advice to use UTF-8")
  void encodings(String encoding) throws Exception {
    Files.writeString(file(), "orders\n# the office in Köln\n", Charset.forName(encoding));
    String fault = assertThrows(UsageException.class, this::groups).getMessage();
    assertWording("groups file: other encoding", fault);
  }

  @Test
  @DisplayName(
      "The election command warns if a --groups file seems to start with a column header, or if the"
          + " value of --group is a file name")
  void warns() throws Exception {
    assertEquals(List.of("Shard", "g1"), read("Shard\ng1\n"));
    assertEquals(List.of("pom.xml", "Shard", "g1"), groups("--group=pom.xml"));
    assertWording("groups file: warnings", String.join("\n", warnings));
  }

  @Test
  @DisplayName(
      "More than 10,000 groups are rejected, counting both the --groups file and the --group"
          + " option")
  void limit() throws Exception {
    String names =
        IntStream.range(0, 10_000).mapToObj(n -> "g" + n).collect(Collectors.joining(","));
    assertEquals(10_000, read(names.replace(',', '\n') + "\ng1").size());
    for (String more : List.of("one", names + ",one")) {
      String fault =
          assertThrows(UsageException.class, () -> groups("--group=" + more)).getMessage();
      assertTrue(fault.matches(".* 10001 .* 10000 .*"), fault);
    }
  }

  private Path file() {
    return folder.resolve("groups.txt");
  }

  private String fault(String text) {
    return assertThrows(UsageException.class, () -> read(text)).getMessage();
  }

  private List<String> read(String text) throws Exception {
    Files.writeString(file(), text);
    return groups();
  }

  private List<String> groups(String... others) throws UsageException {
    List<String> words = new ArrayList<>(List.of(others));
    words.add("--groups=" + file());
    Arguments arguments = ClusterOptions.addGroupsTo(Options.COMMON, "").parse(words, Map.of());
    arguments.sendWarningsTo(warnings::add);
    return ClusterOptions.groups(arguments);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "orders;billing;users;mail",
        "orders; billing; users; mail;\n",
        "orders\tbilling\tusers\tmail\n",
        "orders, billing,\nusers, mail\n",
        "orders, billing,\r\n  users, mail,\r\n",
        "orders,billing, # shop\nusers,mail\n",
        "orders;billing;\nusers;mail\n",
        "orders,\nbilling, users\nmail\n"
      })
  @DisplayName(
      "A list of names in a --groups file can continue on the next line after a comma or a"
          + " semicolon")
  void readsLists(String text) throws Exception {
    assertEquals(List.of("orders", "billing", "users", "mail"), read(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "orders,ann\nusers,bob\n",
        "orders,ann,\nusers,bob,\n",
        "orders;ann;\nusers;bob;old\n",
        "shard, owner,\norders, ann,\n"
      })
  @DisplayName(
      "A --groups file that contains a table with several columns is rejected, even if the last"
          + " column is empty")
  void refusesTables(String text) {
    assertWording("groups file: table", fault(text).replaceAll("'[^']*'", "'TEXT'"));
  }
}
