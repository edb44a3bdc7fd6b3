/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Starts a process on a single processor, with its output redirected to a named pipe that is
 * already full and that nobody reads. The process holds both ends of the pipe, so a write blocks
 * instead of failing with a broken pipe.
 */
public final class FullPipe {

  /** The streams that are redirected to the pipe, each with its shell redirection. */
  public enum Unread {
    OUTPUT(">&3"),
    MESSAGES("2>&3"),
    BOTH(">&3 2>&3");

    private final String redirection;

    Unread(String redirection) {
      this.redirection = redirection;
    }
  }

  /**
   * A script that fills the pipe, first with blocks and then with single bytes, so that not even a
   * short line fits.
   */
  private static final String FILL =
      """
      mkfifo "$0" && exec 3<>"$0"
      for size in 4096 1; do
        dd if=/dev/zero of="$0" bs=$size count=8192 oflag=nonblock 2>/dev/null
      done
      """;

  private FullPipe() {}

  /**
   * Returns a builder for the process.
   *
   * @param pipe the path at which to create the pipe
   * @param unread the streams to redirect to the pipe
   * @param words the complete command line
   */
  public static ProcessBuilder process(Path pipe, Unread unread, List<String> words) {
    String script = FILL + "exec taskset -c 0 \"$@\" " + unread.redirection;
    List<String> all = new ArrayList<>(Arrays.asList("sh", "-c", script, pipe.toString()));
    all.addAll(words);
    return new ProcessBuilder(all);
  }
}
