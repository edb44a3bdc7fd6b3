/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import io.github.election4j.cli.console.Arguments.Source;
import io.github.election4j.spi.PropertyValues;
import io.github.election4j.wire.PlainText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Reads the lines of a manually edited file, and quotes excerpts for error messages. */
final class TextFile {

  /**
   * The maximum number of errors that are listed for a file. A file with more errors is probably
   * the wrong kind of file, and may contain secrets that must not be printed.
   */
  static final int MAX_FAULTS = 5;

  private static final int MAX_BYTES = 1_048_576;
  private static final int MAX_QUOTE_LENGTH = 200;

  private TextFile() {}

  /**
   * Reads the lines of a file. Only CR and LF are treated as line terminators. Performs blocking
   * file I/O.
   */
  static List<String> lines(Source option, Path file, String expected) throws UsageException {
    String fault;
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length <= MAX_BYTES) {
        return PropertyValues.text(bytes).lines().toList();
      }
      fault = "has more than 1 MiB; expected " + expected;
    } catch (IllegalArgumentException otherEncoding) {
      fault = UsageException.describe(otherEncoding);
    } catch (NoSuchFileException missing) {
      fault = "does not exist; expected " + expected;
    } catch (IOException unreadable) {
      fault = "cannot be read (%s); expected %s".formatted(unreadable, expected);
    }
    throw new UsageException("%s: %s %s".formatted(option, file, fault));
  }

  static String quote(String text) {
    String shown =
        text.length() > MAX_QUOTE_LENGTH ? text.substring(0, MAX_QUOTE_LENGTH) + "..." : text;
    return "'" + PlainText.line(shown.replace('\t', ' ')) + "'";
  }
}
