/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.testkit.Await;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs commands in this JVM, with timeouts so long that a machine stall does not change a command's
 * result.
 */
public final class Commands {

  private Commands() {}

  /**
   * Runs a command, waits until all of the command's messages are written, and returns the exit
   * status.
   */
  public static int run(CommandLine commandLine, List<String> words) {
    try {
      int status = commandLine.run(words);
      awaitMessages(commandLine.terminal());
      return status;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  /**
   * Runs a command that sends requests to members. Adds a {@code --timeout} of one minute unless
   * {@code words} contains that option, because a machine stall can exceed the default request
   * timeout.
   */
  public static int runPatiently(CommandLine commandLine, List<String> words) {
    if (words.stream().anyMatch(word -> word.startsWith("--timeout"))) {
      return run(commandLine, words);
    }
    String timeout = "--timeout=%ds".formatted(Await.TIMEOUT.toSeconds());
    return run(commandLine, Stream.concat(words.stream(), Stream.of(timeout)).toList());
  }

  /**
   * Waits until all messages are written. This is needed because another thread writes the
   * messages, and {@link Terminal#flushMessages} waits for at most 1 s.
   */
  public static void awaitMessages(Terminal terminal) throws InterruptedException {
    assertTrue(terminal.messageQueue().awaitWritten(Await.TIMEOUT), "the messages are written");
  }
}
