/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.cli.testkit.Commands;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Terminal, the output of the election command")
class TerminalTest {

  @Test
  @DisplayName(
      "Terminal writes each line as UTF-8 in a single write call, and flushes the stream"
          + " immediately")
  void writesWholeLines() {
    List<String> writes = new ArrayList<>();
    OutputStream output =
        new OutputStream() {
          @Override
          public void write(int oneByte) {
            writes.add("a single byte");
          }

          @Override
          public void write(byte[] bytes, int offset, int length) {
            writes.add(new String(bytes, offset, length, StandardCharsets.UTF_8));
          }

          @Override
          public void flush() {
            writes.add("flush");
          }
        };
    new Terminal(output, OutputStream.nullOutputStream()).print("é 😀");
    assertEquals(List.of("é 😀\n", "flush"), writes);
  }

  @Test
  @DisplayName(
      "Terminal writes results to standard output and diagnostic messages to standard error")
  void separates() throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    Terminal terminal = new Terminal(output, messages);
    terminal.print("result");
    terminal.printMessage("message");
    Commands.awaitMessages(terminal);
    assertEquals("result\n", output.toString(StandardCharsets.UTF_8));
    assertEquals("message\n", messages.toString(StandardCharsets.UTF_8));
  }

  @Test
  @DisplayName(
      "Terminal replaces control characters with question marks, so that untrusted text cannot move"
          + " the cursor")
  void escapes() throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    Terminal terminal = new Terminal(output, messages);
    terminal.print("a\u001b[2J\nb\tc");
    terminal.printMessage("\u001b]0;title\u0007 d");
    Commands.awaitMessages(terminal);
    assertEquals("a?[2J\nb\tc\n", output.toString(StandardCharsets.UTF_8));
    assertEquals("?]0;title? d\n", messages.toString(StandardCharsets.UTF_8));
  }

  @Test
  @DisplayName(
      "Terminal does not throw an exception when its output pipe has been closed by the reader")
  void survivesItsReader() throws Exception {
    List<String> tried = new CopyOnWriteArrayList<>();
    OutputStream broken =
        new OutputStream() {
          @Override
          public void write(int oneByte) throws IOException {
            tried.add("write");
            throw new IOException("Broken pipe");
          }
        };
    Terminal terminal = new Terminal(broken, broken);
    terminal.print("x");
    terminal.printMessage("y");
    Commands.awaitMessages(terminal);
    assertEquals(List.of("write", "write"), tried);
  }

  @Test
  @DisplayName("Terminal.messageStream() treats CRLF as a single line ending")
  void windowsLineEnds() throws Exception {
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    Terminal terminal = new Terminal(OutputStream.nullOutputStream(), messages);
    terminal.messageStream().print("one\r\ntwo\r\n");
    Commands.awaitMessages(terminal);
    assertEquals("one\ntwo\n", messages.toString(StandardCharsets.UTF_8));
  }
}
