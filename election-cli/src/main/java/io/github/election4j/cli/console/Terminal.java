/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import io.github.election4j.wire.PlainText;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Writes results to standard output and messages to standard error. Printing a result blocks while
 * the pipe is full, but printing a message never blocks. A running member must never block on
 * output, so members print through {@link #resultQueue}. Lines are lost if the reader has closed
 * the stream. Thread-safe.
 */
public final class Terminal {

  /** How long an exiting process waits for a slow reader of standard error. */
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

  private static final int MAX_LINE_BYTES = 65_536;

  private final OutputStream output;
  private final LineQueue messages;
  private final boolean ofProcess;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile boolean read = true;

  public Terminal(OutputStream output, OutputStream messages) {
    this(output, messages, false);
  }

  private Terminal(OutputStream output, OutputStream messages, boolean ofProcess) {
    this.output = output;
    this.messages = new LineQueue("print-messages", messages);
    this.ofProcess = ofProcess;
  }

  public static Terminal ofProcess() {
    return new Terminal(
        new FileOutputStream(FileDescriptor.out), new FileOutputStream(FileDescriptor.err), true);
  }

  public void print(String line) {
    // Sanitize the text, because it may come from an unknown client.
    write(PlainText.lines(line) + "\n");
  }

  private void write(String text) {
    lock.lock();
    try {
      output.write(text.getBytes(StandardCharsets.UTF_8));
      output.flush();
    } catch (IOException readerIsGone) {
      read = false;
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether standard output is a terminal on which a page can be redrawn in place. */
  @SuppressWarnings("SystemConsoleNull") // System.console may still return null.
  public boolean canRedraw() {
    String kind = System.getenv().getOrDefault("TERM", "");
    if (!ofProcess || kind.isEmpty() || kind.equals("dumb")) {
      return false;
    }
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  public void redraw(List<String> lines) {
    StringBuilder page = new StringBuilder("\u001b[H");
    for (String line : lines) {
      page.append(PlainText.line(line)).append("\u001b[K\n");
    }
    write(page.append("\u001b[J").toString());
  }

  public boolean isRead() {
    return read;
  }

  public void printMessage(String line) {
    messages.print(line);
  }

  /**
   * Returns the queue that writes to standard error. Callers use this queue to avoid mixing their
   * lines with the output that the leader's program writes to standard output.
   */
  public LineQueue messageQueue() {
    return messages;
  }

  public LineQueue resultQueue() {
    return new LineQueue("print-results", output);
  }

  /**
   * Returns a non-blocking replacement for {@link System#err}. The replacement is needed because
   * the JDK itself may write to {@code System.err} from threads that must not block.
   */
  public PrintStream messageStream() {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    OutputStream lines =
        new OutputStream() {
          @Override
          public void write(int oneByte) {
            // Drop the carriage return that println() writes on Windows, because the queue would
            // print that character as '?'.
            if (oneByte != '\n' && oneByte != '\r') {
              line.write(oneByte);
            }
            if (oneByte == '\n' || line.size() == MAX_LINE_BYTES) {
              messages.offer(
                  line.toString(StandardCharsets.UTF_8),
                  count ->
                      "(%d messages were dropped because standard error was not read)"
                          .formatted(count));
              line.reset();
            }
          }
        };
    return new PrintStream(lines, true, StandardCharsets.UTF_8);
  }

  public boolean flushMessages() throws InterruptedException {
    return messages.awaitWritten(FLUSH_TIMEOUT);
  }
}
