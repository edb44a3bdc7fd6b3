/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("The loggers of the election command")
@Isolated("replaces standard error")
class MessageLoggerTest {

  private final System.Logger logger = new MessageLogger("some.module");

  @Test
  @DisplayName(
      "By default, the election command's ordinary loggers log only at the levels WARNING"
          + " and ERROR")
  void haveAThreshold() {
    assertEquals(
        List.of(Level.WARNING, Level.ERROR),
        Stream.of(Level.values()).filter(logger::isLoggable).toList());
    assertEquals("some.module", logger.getName());
  }

  @Test
  @DisplayName(
      "The command's loggers write each message to standard error as one line with the time,"
          + " level, logger name and cause")
  void writeLines() {
    Thread test = Thread.currentThread();
    // The library's log thread may still be writing the lines of an earlier test's members.
    ByteArrayOutputStream written =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int offset, int length) {
            if (Thread.currentThread().equals(test)) {
              super.write(bytes, offset, length);
            }
          }
        };
    PrintStream before = System.err;
    System.setErr(new PrintStream(written, true, StandardCharsets.UTF_8));
    try {
      logger.log(Level.INFO, "not written");
      System.Logger core = new MessageLogger("io.github.election4j.core");
      new MessageLogger("io.github.election4j.core.events").log(Level.INFO, "term=7 leads");
      core.log(Level.INFO, "term=7 lease promise stretched");
      logger.log(Level.WARNING, "the {disk} is slow");
      logger.log(Level.WARNING, "{0} of {1}", "one", 2);
      logger.log(Level.ERROR, "the disk", new IllegalStateException("is full\nWARNING not"));
    } finally {
      System.setErr(before);
    }
    assertEquals(
        """
        TIME  INFO io.github.election4j.core: term=7 lease promise stretched
        TIME  WARNING some.module: the {disk} is slow
        TIME  WARNING some.module: one of 2
        TIME  ERROR some.module: the disk: java.lang.IllegalStateException: is full?WARNING not
        """,
        written
            .toString(StandardCharsets.UTF_8)
            .replaceAll("(?m)^[\\d:.]{15}", "TIME")
            .replace("\r", ""));
  }
}
