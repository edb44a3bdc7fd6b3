/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.drawing;

import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.event.EventLine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Logs for tests: two recorded logs, and a builder for synthetic logs. */
final class Logs {

  static final Instant START = Instant.parse("2026-01-31T09:05:00Z");

  /** The log of a demo in which two leaders were killed, recorded on an idle machine. */
  static final Path DEMO = Path.of("src/test/resources/drawing/demo.jsonl");

  /** The log of a demo on a machine that was so busy that leaders lost their leases. */
  static final Path BUSY = Path.of("src/test/resources/drawing/busy.jsonl");

  private final List<EventLine> lines = new ArrayList<>();

  static Picture picture(Path log) throws IOException {
    return read(Files.readString(log));
  }

  static String page(Picture picture) {
    StringBuilder page = new StringBuilder();
    picture.write(false, page::append);
    return page.toString();
  }

  static Picture read(String log) throws IOException {
    Picture picture = new Picture();
    picture.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)));
    return picture;
  }

  /**
   * Adds an event that {@code member} logged. {@code belief} is the member's role, optionally
   * followed by the leader's id, as in "follower of a".
   */
  Logs event(long millis, String member, EventKind kind, long term, String belief) {
    String[] words = belief.split(" of ");
    Optional<String> leader = words.length > 1 ? Optional.of(words[1]) : Optional.empty();
    Instant at = START.plusMillis(millis);
    lines.add(new EventLine(at, member, "g", kind, term, leader, words[0], Map.of()));
    return this;
  }

  /** Adds a name-value pair to the details of the most recently added event. */
  Logs with(String name, String value) {
    lines.add(lines.removeLast().with(Map.of(name, value)));
    return this;
  }

  String text() {
    return lines.stream().map(EventLine::toJson).collect(Collectors.joining("\n"));
  }

  History history() throws IOException {
    return read(text()).histories().getFirst();
  }

  /**
   * Returns a log of about {@code events} events, in which the members take turns as the leader.
   */
  static String longLog(int events, int members) {
    Logs logs = new Logs();
    int count = 0;
    for (int term = 1; count < events; term++) {
      String leader = "m" + term % members;
      long at = term * 1_000L;
      logs.event(at, leader, EventKind.ROLE_CHANGED, term, "candidate");
      logs.event(at + 20, leader, EventKind.ROLE_CHANGED, term, "leader of " + leader);
      logs.event(at + 30, leader, EventKind.LEADERSHIP_GAINED, term, "leader of " + leader);
      logs.event(at + 300, leader, EventKind.LEADERSHIP_LOST, term, "leader of " + leader);
      logs.event(at + 310, leader, EventKind.ROLE_CHANGED, term, "follower");
      count += 5;
    }
    return logs.text();
  }
}
