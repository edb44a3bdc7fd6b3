/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

import io.github.election4j.testkit.Await;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The texts that one {@link MemberLog} writes. Give the member an id that no other test uses,
 * because the log only counts a line that repeats the line of another group.
 */
public final class LoggedLines {

  private final Queue<String> lines = new ConcurrentLinkedQueue<>();

  public LoggedLines(MemberLog log) {
    log.setWording(
        line -> {
          lines.add(line);
          return line;
        });
  }

  /** Returns the different lines so far that contain {@code text}. */
  public List<String> with(String text) {
    MemberLog.flush(Await.TIMEOUT);
    return lines.stream().filter(line -> line.contains(text)).distinct().toList();
  }

  @Override
  public String toString() {
    return lines.toString();
  }
}
