/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.stretching;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The delays of three real processes, as {@code benchmarks/run --record} writes them. Times are in
 * milliseconds, and a line that begins with {@code #} is a comment.
 *
 * <pre>
 * elections 1              how many each process runs
 * scored 7000 127000       the part of the trace that is scored
 * 0 m0 start               also kill and close
 * 9000 m1 stall 210        the process does not run for so long
 * 9500 leader+1 stall 300  the same for the member after the latest leader
 * 9800 all fsync 40        the duration of an fsync from now on
 * </pre>
 */
record DelayTrace(String name, int elections, long fromNanos, long untilNanos, List<Step> steps) {

  enum Action {
    START,
    KILL,
    CLOSE,
    STALL,
    FSYNC
  }

  record Step(long atNanos, String subject, Action action, long nanos) {}

  static DelayTrace read(Path file) {
    List<String[]> lines;
    try {
      lines =
          Files.readAllLines(file).stream()
              .filter(line -> !line.startsWith("#"))
              .map(line -> line.split(" ", -1))
              .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    List<Step> steps = new ArrayList<>();
    for (String[] words : lines.subList(2, lines.size())) {
      Action action = Action.valueOf(words[2].toUpperCase(Locale.ROOT));
      steps.add(
          new Step(nanos(words[0]), words[1], action, words.length > 3 ? nanos(words[3]) : 0));
    }
    return new DelayTrace(
        file.getFileName().toString().replace(".txt", ""),
        Integer.parseInt(lines.get(0)[1]),
        nanos(lines.get(1)[1]),
        nanos(lines.get(1)[2]),
        List.copyOf(steps));
  }

  private static long nanos(String millis) {
    return TimeUnit.MILLISECONDS.toNanos(Long.parseLong(millis));
  }
}
