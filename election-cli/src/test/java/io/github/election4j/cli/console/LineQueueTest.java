/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.cli.testkit.UnreadStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("LineQueue, the non-blocking output queue")
class LineQueueTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final UnreadStream stream = new UnreadStream();
  private final LineQueue lines = new LineQueue("print", stream);

  @Test
  @DisplayName(
      "If the output stream is blocked, a full LineQueue drops optional lines instead of"
          + " blocking, and reports the number dropped")
  void leavesOut() throws Exception {
    lines.print("first");
    stream.awaitWriter();
    for (int number = 0; number < LineQueue.CAPACITY + 3; number++) {
      lines.offer("some", count -> count + " left out");
    }
    lines.print("needed");
    lines.offer("other", count -> count + " more left out");
    stream.read();
    assertTrue(lines.awaitWritten(TIMEOUT));

    List<String> written = stream.text().lines().toList();
    assertEquals("first", written.get(0));
    assertEquals(LineQueue.CAPACITY, written.stream().filter("some"::equals).count());
    assertEquals(
        List.of("3 left out", "needed", "1 more left out"),
        written.subList(1 + LineQueue.CAPACITY, written.size()));

    lines.offer("again", count -> count + " left out");
    assertTrue(lines.awaitWritten(TIMEOUT));
    assertTrue(stream.text().endsWith("again\n"));
  }

  @Test
  @DisplayName(
      "LineQueue.awaitWritten() returns true once all lines are written, and false if the output"
          + " stream stays blocked")
  void waits() throws Exception {
    assertTrue(lines.awaitWritten(Duration.ZERO));
    lines.print("first");
    stream.awaitWriter();
    assertFalse(lines.awaitWritten(Duration.ofMillis(20)));

    Thread reader = Thread.ofPlatform().start(stream::read);
    assertTrue(lines.awaitWritten(TIMEOUT));
    reader.join();
  }

  @Test
  @DisplayName(
      "LineQueue continues with the next line after a write throws an exception or an error")
  void survives() throws Exception {
    AtomicInteger tried = new AtomicInteger();
    OutputStream broken =
        new OutputStream() {
          @Override
          public void write(int oneByte) throws IOException {
            switch (tried.incrementAndGet()) {
              case 1 -> throw new IOException("Broken pipe");
              case 2 -> throw new OutOfMemoryError("thrown by a test");
              default -> throw new IllegalStateException("thrown by a test");
            }
          }
        };
    LineQueue queue = new LineQueue("print", broken);
    for (int number = 1; number <= 3; number++) {
      queue.print("x");
      assertTrue(queue.awaitWritten(TIMEOUT));
      assertEquals(number, tried.get());
    }
  }

  @Test
  @DisplayName(
      "Terminal.messageStream() writes whole lines, and drops lines instead of blocking when"
          + " standard error is not being read")
  void asStandardError() throws Exception {
    Terminal terminal = new Terminal(OutputStream.nullOutputStream(), stream);
    PrintStream messages = terminal.messageStream();
    messages.println("é 😀");
    messages.printf("two%nlines");
    terminal.printMessage("three");
    messages.println(" and more");
    for (int number = 0; number < 2 * LineQueue.CAPACITY; number++) {
      messages.println("some");
    }
    stream.read();
    Commands.awaitMessages(terminal);
    String text = stream.text();
    assertTrue(text.startsWith("é 😀\ntwo\nthree\nlines and more\nsome\n"), text);
    assertWording(
        "standard error: dropped lines", text.lines().toList().getLast().replaceAll("\\d+", "N"));
    assertTrue(text.getBytes(StandardCharsets.UTF_8).length < 10_000, text);
  }
}
