/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.judge.Violation.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the reports of all processes of one round. Thread-safe. */
final class History {

  private final Map<String, SafetyChecker> checkers = new LinkedHashMap<>();
  private final Map<String, Long> confirmedVersions = new HashMap<>();
  private final Map<String, Long> lastElectedNanos = new HashMap<>();
  private final List<Violation> failures = new ArrayList<>();
  private long slowWrites;
  private long longestTimeoutNanos;
  private long lastStallNanos = System.nanoTime();

  History(List<String> groups) {
    groups.forEach(group -> checkers.put(group, new SafetyChecker(group)));
  }

  synchronized void add(Incarnation source, Report report) {
    switch (report) {
      case Report.Ready r -> {}
      case Report.Started r -> checkers.get(r.group()).onStarted(source, r.term());
      case Report.RoleChanged r -> checkers.get(r.group()).onTerm(source, r.term());
      case Report.Elected r -> {
        checkers.get(r.group()).onElected(source, r);
        lastElectedNanos.merge(r.group(), r.byNanos(), Math::max);
      }
      case Report.Active r -> checkers.get(r.group()).onActive(source, r);
      case Report.HandOver r -> checkers.get(r.group()).onHandOver(source, r);
      case Report.Confirmed r -> confirmedVersions.merge(r.group(), r.version(), Math::max);
      case Report.Timeout r -> longestTimeoutNanos = Math.max(longestTimeoutNanos, r.nanos());
      case Report.SlowWrite r -> slowWrites++;
      case Report.Stall r -> lastStallNanos = System.nanoTime();
      case Report.Failed r ->
          add(new Violation(Kind.MEMBER_FAILED, r.group() + ": " + source.member()));
    }
  }

  synchronized void add(Violation violation) {
    failures.add(violation);
  }

  synchronized List<Violation> violations() {
    List<Violation> all = new ArrayList<>(failures);
    checkers.values().forEach(checker -> all.addAll(checker.violations()));
    return all;
  }

  synchronized int leaderships() {
    return checkers.values().stream().mapToInt(SafetyChecker::leaderships).sum();
  }

  /** The leader of each group that had an active one after {@code nanos}. */
  synchronized Map<String, String> leadersActiveAfter(long nanos) {
    Map<String, String> leaders = new HashMap<>();
    checkers.forEach((group, checker) ->
        checker.leaderActiveAfter(nanos).ifPresent(id -> leaders.put(group, id)));
    return leaders;
  }

  /** The groups that have not confirmed the member list {@code version}. */
  synchronized List<String> unconfirmed(long version) {
    return checkers.keySet().stream()
        .filter(group -> confirmedVersions.getOrDefault(group, 0L) < version)
        .toList();
  }

  /** The longest {@link Report.Timeout} of the round; zero if no member's build reports one. */
  synchronized Duration longestTimeout() {
    return Duration.ofNanos(longestTimeoutNanos);
  }

  synchronized long slowWrites() {
    return slowWrites;
  }

  /** Whether no process has stalled after {@code nanos}, and {@code group} has elected nobody. */
  synchronized boolean isQuietSince(String group, long nanos) {
    return lastStallNanos <= nanos && lastElectedNanos.getOrDefault(group, nanos) <= nanos;
  }
}
