/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;

/**
 * Thrown if the command line is invalid. The process prints one line for each error, and exits with
 * status 2.
 */
public final class UsageException extends Exception {

  private static final long serialVersionUID = 1L;

  private final String reasons;

  public UsageException(String message) {
    this(List.of(message));
  }

  public UsageException(List<String> messages) {
    super(String.join("; ", messages));
    reasons = String.join("\n", messages.stream().map(UsageException::inOneLine).toList());
  }

  private static String inOneLine(String message) {
    StringBuilder joined = new StringBuilder();
    for (String line : message.split("\\R", -1)) {
      if (!line.isBlank() && !joined.isEmpty()) {
        joined.append(joined.charAt(joined.length() - 1) == ':' ? " " : "; ");
      }
      joined.append(line.strip());
    }
    return joined.toString();
  }

  public List<String> reasons() {
    return reasons.lines().toList();
  }

  public static String describe(Throwable failure) {
    if (failure instanceof NoSuchFileException missing) {
      return missing.getFile() + " does not exist";
    }
    if (failure instanceof AccessDeniedException refused) {
      return refused.getFile() + ": permission denied";
    }
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }
}
