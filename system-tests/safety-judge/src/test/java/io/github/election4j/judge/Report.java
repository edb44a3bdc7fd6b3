/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.IntToLongFunction;

/**
 * One line that a member writes to the judge. All times are {@link System#nanoTime}, which is one
 * clock for all JVMs of a Linux machine.
 */
sealed interface Report {

  /** All elections of the process have started. */
  record Ready() implements Report {}

  /** The member has started with {@code term} from its vote store. */
  record Started(String group, long term) implements Report {}

  /** The member has changed its role in {@code term}. */
  record RoleChanged(String group, long term) implements Report {}

  /** The member won {@code term} with the votes of {@code voters}, before {@code byNanos}. */
  record Elected(String group, long term, long byNanos, List<String> voters) implements Report {}

  /**
   * The leadership was valid at some instant between {@code beforeNanos} and {@code afterNanos},
   * and its lease reached at least to {@code beforeNanos + remainingNanos}. Both statements hold
   * however long the sampling thread was paused.
   */
  record Active(String group, long term, long beforeNanos, long afterNanos, long remainingNanos)
      implements Report {}

  /**
   * The member may release its leases of {@code fromTerm} to {@code toTerm}. It reports an open
   * range before the hand-over, and the same {@code fromTerm} with the real end afterwards.
   */
  record HandOver(String group, long fromTerm, long toTerm) implements Report {}

  /** The member leads, and a quorum has confirmed the judge's member list {@code version}. */
  record Confirmed(String group, long version) implements Report {}

  /**
   * The shortest election timeout in force, of the election of the process that has the longest.
   */
  record Timeout(long nanos) implements Report {}

  /** A write has begun to wait for the slow disk. */
  record SlowWrite() implements Report {}

  /** The process did not run for a time that can cost a lease. */
  record Stall() implements Report {}

  /** The member has stopped with a failure; its log has the reason. */
  record Failed(String group) implements Report {}

  /** Writes this report to the judge, in one write so that a kill cannot cut the line short. */
  default void send() {
    byte[] line = (format() + "\n").getBytes(StandardCharsets.UTF_8);
    System.out.write(line, 0, line.length);
    System.out.flush();
  }

  default String format() {
    return switch (this) {
      case Ready r -> "ready";
      case Started r -> join("started", r.group(), r.term());
      case RoleChanged r -> join("role", r.group(), r.term());
      case Elected r ->
          join("elected", r.group(), r.term(), r.byNanos(), String.join(" ", r.voters()));
      case Active r ->
          join("active", r.group(), r.term(), r.beforeNanos(), r.afterNanos(), r.remainingNanos());
      case HandOver r -> join("hand-over", r.group(), r.fromTerm(), r.toTerm());
      case Confirmed r -> join("confirmed", r.group(), r.version());
      case Timeout r -> join("timeout", r.nanos());
      case SlowWrite r -> "slow-write";
      case Stall r -> "stall";
      case Failed r -> join("failed", r.group());
    };
  }

  /** Returns empty for a line that is no report, such as a warning of the JVM. */
  static Optional<Report> parse(String line) {
    String[] words = line.split(" ");
    IntToLongFunction number = index -> Long.parseLong(words[index]);
    return Optional.ofNullable(
        switch (words[0]) {
          case "ready" -> new Ready();
          case "started" -> new Started(words[1], number.applyAsLong(2));
          case "role" -> new RoleChanged(words[1], number.applyAsLong(2));
          case "elected" ->
              new Elected(
                  words[1],
                  number.applyAsLong(2),
                  number.applyAsLong(3),
                  List.of(words).subList(4, words.length));
          case "active" ->
              new Active(
                  words[1],
                  number.applyAsLong(2),
                  number.applyAsLong(3),
                  number.applyAsLong(4),
                  number.applyAsLong(5));
          case "hand-over" -> new HandOver(words[1], number.applyAsLong(2), number.applyAsLong(3));
          case "confirmed" -> new Confirmed(words[1], number.applyAsLong(2));
          case "timeout" -> new Timeout(number.applyAsLong(1));
          case "slow-write" -> new SlowWrite();
          case "stall" -> new Stall();
          case "failed" -> new Failed(words[1]);
          default -> null;
        });
  }

  private static String join(Object... words) {
    StringJoiner line = new StringJoiner(" ");
    for (Object word : words) {
      line.add(word.toString());
    }
    return line.toString();
  }
}
