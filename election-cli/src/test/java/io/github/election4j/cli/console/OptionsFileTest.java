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

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The options file for --config")
class OptionsFileTest {

  private static final Options OPTIONS =
      Options.COMMON.add(
          """
          json | as JSON
          restart | again
          group NAME | a name | THE_GROUP
          state DIR | a folder
          member ID=HOST:PORT * | a member\
          """);

  @TempDir private Path folder;
  private Path file = Path.of("");

  @BeforeEach
  void name() {
    file = folder.resolve("options.properties");
  }

  @Test
  @DisplayName(
      "An options file supports properties file syntax: comments, continuation lines,"
          + " escapes, and = or : as the separator")
  void isProperties() throws Exception {
    Arguments arguments =
        read(
            """
            # a comment that ends with a backslash goes not on \\
            ! another one

            group = name
              state: /var/lib/\\u00fcber \\
                 mut
            member = a=h:1, b=h:2, \\
                     c=h:3
            json=true
            restart=false
            """);
    arguments.refuseFaults();
    assertEquals(List.of("name"), arguments.values("group"));
    assertEquals(List.of("/var/lib/über mut"), arguments.values("state"));
    assertEquals(List.of("a=h:1", "b=h:2", "c=h:3"), arguments.values("member"));
    assertTrue(arguments.has("json"));
    assertFalse(arguments.has("restart"));
    assertEquals(file + ":4: group", arguments.source("group").toString());
    assertEquals(file + ":5: state", arguments.source("state").toString());
    assertEquals(file + ":7: member", arguments.source("member").toString());
  }

  @Test
  @DisplayName("The command line and the environment take precedence over an options file")
  void countsForLess() throws Exception {
    Files.writeString(file, "group = of-the-file\nstate = of-the-file\nmember = a=h:1\n");
    Arguments given = OPTIONS.parse(List.of("--state", "s"), Map.of("THE_GROUP", "g"));
    Arguments arguments = read(given);
    arguments.refuseFaults();
    assertEquals(List.of("g"), arguments.values("group"));
    assertEquals("THE_GROUP", arguments.source("group").toString());
    assertEquals(List.of("s"), arguments.values("state"));
    assertEquals("--state", arguments.source("state").toString());
    assertEquals(List.of("a=h:1"), arguments.values("member"));
  }

  @Test
  @DisplayName("All errors in an options file are reported at once, each with its line number")
  void reportsAllFaults() throws Exception {
    Arguments arguments =
        read(
            """
            gruop = name
            colour = red
            help = true
            json = yes
            member = a=h:1
            member = b=h:2
            state = \\u12
            restart\
            """);
    UsageException refusal = assertThrows(UsageException.class, arguments::refuseFaults);
    assertWording("options file: all faults", String.join("\n", refusal.reasons()));
  }

  @Test
  @DisplayName("An options file is refused if it is missing")
  void mustExist() {
    assertWording("options file: missing", refusal());
  }

  @ParameterizedTest
  @CsvSource({"ISO-8859-1, über", "UTF-16, a", "x-UTF-16LE-BOM, a", "UTF-16LE, a", "UTF-16BE, a"})
  @DisplayName("An options file in Latin-1 or UTF-16 is refused with the advice to use UTF-8")
  void encodings(String encoding, String value) throws IOException {
    Files.writeString(file, "group = " + value, Charset.forName(encoding));
    assertWording("options file: other encoding", refusal());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# in C:\\\nstate = /v\njson = true",
        "  ! in C:\\\nstate = /v\njson = true",
        "state = /v\\\\\njson = true",
        "state = /v\\\\\\\n  w\njson = true",
        "state \\\n  = /v\njson = true",
        "state = \\\n  /v\\\n\njson = true",
        "json true\nstate /v\\"
      })
  @DisplayName("A backslash at the end of a line has the same meaning as for java.util.Properties")
  void continuesLikeProperties(String text) throws Exception {
    Properties expected = new Properties();
    expected.load(new StringReader(text));

    Arguments arguments = read(text);

    arguments.refuseFaults();
    assertEquals(List.of(expected.getProperty("state")), arguments.values("state"));
    assertTrue(arguments.has("json"));
  }

  @Test
  @DisplayName("No-break spaces around the separator do not become part of a key or a value")
  void noBreakSpaces() throws Exception {
    Arguments arguments = read("\u00a0state \u00a0=\u00a0 /v\u00a0\n");
    arguments.refuseFaults();
    assertEquals(List.of("/v"), arguments.values("state"));
  }

  @Test
  @DisplayName(
      "In an options file, only CR and LF terminate a line, and escaped special characters are kept"
          + " in the value")
  void keepsLinesAndEscapes() throws Exception {
    Arguments arguments = read("# a\fb\u2028c\rstate = /a#1 \\#2\\ --3\\;4\r\njson = True\n");
    arguments.refuseFaults();
    assertEquals(List.of("/a#1 #2 --3;4"), arguments.values("state"));
    assertEquals(2, arguments.source("state").line());
    assertTrue(arguments.has("json"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"member = a=h:1,", "state = /v", "unknown = x,"})
  @DisplayName("The number of reads of a line grows linearly with the number of continued lines")
  void takesLinearTime(String first) throws Exception {
    long few = readsOfLines(first, 500);
    long many = readsOfLines(first, 1_000);
    assertTrue(few >= 500 && many < 3 * few, "%d and %d reads".formatted(few, many));
  }

  /** Parses one entry with {@code continued} further lines, and counts the reads of its lines. */
  @Test
  @DisplayName("A key that is repeated 100,000 times is one error, which hides no other")
  void oftenRepeated() throws Exception {
    Arguments arguments = read("group=a\n".repeat(100_000) + "json=perhaps\n");

    List<String> errors = assertThrows(UsageException.class, arguments::refuseFaults).reasons();

    assertEquals(2, errors.size());
    assertTrue(errors.getFirst().contains(":2: group is already given on line 1"));
  }

  private long readsOfLines(String first, int continued) throws UsageException {
    AtomicLong reads = new AtomicLong();
    List<String> text =
        new AbstractList<>() {
          @Override
          public String get(int index) {
            reads.incrementAndGet();
            return (index == 0 ? first : "m" + index + "=h:1,") + "\\";
          }

          @Override
          public int size() {
            return 1 + continued;
          }
        };
    OptionsFile.read(file, text, OPTIONS, OPTIONS.parse(List.of(), Map.of()));
    return reads.get();
  }

  private String refusal() {
    return assertThrows(UsageException.class, () -> read(OPTIONS.parse(List.of(), Map.of())))
        .getMessage();
  }

  private Arguments read(String text) throws Exception {
    Files.writeString(file, text);
    return read(OPTIONS.parse(List.of(), Map.of()));
  }

  private Arguments read(Arguments given) throws UsageException {
    given.collectFaults();
    OptionsFile.read(file, OPTIONS, given);
    return given;
  }
}
