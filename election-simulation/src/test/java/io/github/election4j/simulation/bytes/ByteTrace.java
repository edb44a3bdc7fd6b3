/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;

import io.github.election4j.Member;
import io.github.election4j.core.testkit.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The events of a run for a reader, and a digest of their times and of every byte that was sent.
 */
public final class ByteTrace {

  private final Timeline timeline;
  private final List<Line> lines = new ArrayList<>();
  private long digest;

  private record Line(long nanos, String subject, Object event) {}

  ByteTrace(Timeline timeline) {
    this.timeline = timeline;
  }

  /** The text of the event is not in the digest: some reasons list a set, in any order. */
  void add(String subject, Object event) {
    lines.add(new Line(timeline.now(), subject, event));
    digest(subject.hashCode());
  }

  /** The ids of members, with those of observers in brackets. */
  static List<String> idsOf(List<Member> members) {
    return members.stream().map(each -> each.voter() ? each.id() : "(" + each.id() + ")").toList();
  }

  public void digest(long value) {
    digest = (Long.rotateLeft(digest, 23) ^ timeline.now() ^ (value << 17)) * 0x9E3779B97F4A7C15L;
  }

  long digest() {
    return digest;
  }

  public String lastLines(int count) {
    return lines.stream()
        .skip(Math.max(0, lines.size() - count))
        .map(line ->
            String.format(
                Locale.ROOT,
                "%12.3f ms  %-6s %s",
                line.nanos / (double) MILLISECOND,
                line.subject,
                line.event))
        .collect(Collectors.joining("\n"));
  }
}
