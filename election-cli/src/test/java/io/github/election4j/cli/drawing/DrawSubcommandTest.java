/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.drawing;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.testkit.Commands;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The election draw subcommand")
class DrawSubcommandTest {

  @TempDir private Path folder;

  private final ByteArrayOutputStream results = new ByteArrayOutputStream();
  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();

  @Test
  @DisplayName("election draw combines several log files into one HTML page")
  void severalFiles() throws Exception {
    Path first = write("a.log", new Logs().event(0, "a", EventKind.STARTED, 1, "follower").text());
    Path second = write("b.log", new Logs().event(5, "b", EventKind.STARTED, 1, "follower").text());
    assertEquals(0, run(first.toString(), second.toString()));
    assertTrue(text(results).startsWith("<!DOCTYPE html>"));
    assertTrue(text(results).contains("2 members, 2 events"));
    assertEquals("", text(messages));
  }

  @Test
  @DisplayName(
      "election draw --to writes the diagram to a file, and reports how many log lines were"
          + " skipped")
  void intoAFile() throws Exception {
    String line = new Logs().event(0, "a", EventKind.STARTED, 1, "follower").text();
    Path log = write("a.log", "noise\n" + line + "\nnoise\n");
    Path drawing = folder.resolve("a.svg");
    assertEquals(0, run("--svg", "--to", drawing.toString(), log.toString()));
    assertTrue(Files.readString(drawing).startsWith("<svg xmlns="));
    assertEquals("", text(results));
    assertWording("draw: two foreign lines", text(messages));
    messages.reset();
    assertEquals(0, run("--to", drawing.toString(), write("b.log", line + "\nnoise\n").toString()));
    assertWording("draw: one foreign line", text(messages));
  }

  @Test
  @DisplayName(
      "election draw exits with status 1 and a message if a log has no events or a file is missing")
  void nothingToDraw() throws Exception {
    assertEquals(1, run(write("text.log", "09:05:00  a  started\n").toString()));
    assertWording("draw: no events", text(messages));
    messages.reset();
    assertEquals(1, run(folder.resolve("missing").toString()));
    assertWording("draw: missing file", text(messages));
    assertEquals("", text(results));
  }

  @Test
  @DisplayName(
      "If a log does not contain any events, election draw reports why the first line could not be"
          + " parsed as an event")
  void reasonOfTheFirstLine() throws Exception {
    String line = new Logs().event(0, "a", EventKind.STARTED, 1, "follower").text();
    Map<String, String> reasons =
        Map.of(
            line.replace(",", ",\n"),
            "several lines",
            "[" + line + "," + line + "]",
            "array",
            line.replace("}", ",\"pod\":{\"name\":\"a\"}}"),
            "nested value",
            line.replace("Z\"", "+00:00\""),
            "time zone",
            line.replace("\"term\":1", "\"term\":1.5"),
            "fractional term",
            "\u001b[1m" + "x".repeat(1_000),
            "long line with an escape");
    for (Map.Entry<String, String> reason : reasons.entrySet()) {
      messages.reset();
      assertEquals(1, run(write("a.log", "\n" + reason.getKey()).toString()));
      String printed = text(messages);
      assertWording("draw: " + reason.getValue(), printed);
      assertTrue(printed.length() < 1_000, printed);
    }
  }

  @Test
  @DisplayName("election draw ignores duplicate events if the same log is given twice")
  void sameLogTwice() throws Exception {
    assertEquals(0, run("--svg", Logs.DEMO.toString()));
    String once = text(results);
    results.reset();
    assertEquals(0, run("--svg", Logs.DEMO.toString(), Logs.DEMO.toString()));
    assertEquals(once, text(results));
    assertWording("draw: repeated events", text(messages).replaceAll("\\d+", "N"));
  }

  @Test
  @DisplayName("election draw warns about an empty file among several files")
  void unreadFile() throws Exception {
    String line = new Logs().event(0, "a", EventKind.STARTED, 1, "follower").text();
    Path good = write("a.log", line);
    Path other = write("b.log", "");
    assertEquals(0, run(good.toString(), other.toString()));
    assertWording("draw: empty file", text(messages));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE"})
  @DisplayName(
      "election draw advises UTF-8 for a log in UTF-16, and fails unless another log has events")
  void wideLog(String encoding) throws Exception {
    String line = new Logs().event(0, "a", EventKind.STARTED, 1, "follower").text();
    Path wide = Files.writeString(folder.resolve("b.log"), line, Charset.forName(encoding));
    assertEquals(1, run(wide.toString()));
    assertWording("draw: UTF-16", text(messages).lines().findFirst().orElseThrow());
    messages.reset();
    assertEquals(0, run(write("a.log", line).toString(), wide.toString()));
    assertWording("draw: UTF-16 among several", text(messages).lines().findFirst().orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, '\uFEFF'", "ISO-8859-1, Köln"})
  @DisplayName("election draw finds an event after a byte-order mark or a prefix in Latin-1")
  void readableLog(String encoding, String prefix) throws Exception {
    String line = prefix + new Logs().event(0, "a", EventKind.STARTED, 1, "follower").text();
    Path log = Files.writeString(folder.resolve("a.log"), line, Charset.forName(encoding));
    assertEquals(0, run(log.toString()));
    assertEquals("", text(messages));
  }

  @Test
  @DisplayName("election draw fails with a message if its output cannot be written")
  void outputFails() throws Exception {
    Path log = write("a.log", new Logs().event(0, "a", EventKind.STARTED, 1, "follower").text());
    OutputStream closed = OutputStream.nullOutputStream();
    closed.close();
    CommandLine commandLine =
        new CommandLine(List.of(new DrawSubcommand()), new Terminal(closed, messages), Map.of());

    assertEquals(1, Commands.run(commandLine, List.of("draw", log.toString())));
    assertTrue(text(messages).contains("could not be written"), text(messages));
  }

  private Path write(String name, String text) throws Exception {
    return Files.writeString(folder.resolve(name), text);
  }

  private int run(String... words) throws Exception {
    Terminal terminal = new Terminal(results, messages);
    List<String> all = new ArrayList<>(List.of("draw"));
    all.addAll(List.of(words));
    return Commands.run(new CommandLine(List.of(new DrawSubcommand()), terminal, Map.of()), all);
  }

  private static String text(ByteArrayOutputStream stream) {
    return stream.toString(StandardCharsets.UTF_8);
  }
}
