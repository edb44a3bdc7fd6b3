/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.judge.Violation.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the reports of one group against the safety properties. Not thread-safe.
 *
 * <p>The reports of one process must be added in order, those of different processes in any order.
 * A {@link Report.HandOver} can arrive after the next leader's reports, so {@link #violations} is
 * final only when the output of all processes has been read.
 */
final class SafetyChecker {

  /** What the samples of one leadership prove. */
  private record Activity(
      Incarnation leader, long activeByNanos, long activeUntilNanos, long leaseUntilNanos) {

    Activity merge(Activity other) {
      return new Activity(
          leader,
          Math.min(activeByNanos, other.activeByNanos),
          Math.max(activeUntilNanos, other.activeUntilNanos),
          Math.max(leaseUntilNanos, other.leaseUntilNanos));
    }
  }

  /** {@code member} had {@code term} in its vote store by {@code byNanos}. */
  private record DurableTerm(String member, long term, long byNanos) {}

  private record HandOverStart(Incarnation leader, long fromTerm) {}

  private final String group;
  private final NavigableMap<Long, Activity> activities = new TreeMap<>();
  private final Map<Long, Incarnation> leaders = new HashMap<>();
  private final Map<Long, List<String>> voters = new HashMap<>();
  private final Map<HandOverStart, Long> handOverEnds = new HashMap<>();
  private final Map<Incarnation, Long> startTerms = new LinkedHashMap<>();
  private final Map<Incarnation, Long> latestTerms = new HashMap<>();
  private final List<DurableTerm> durableTerms = new ArrayList<>();
  private final Set<Violation> found = new LinkedHashSet<>();

  SafetyChecker(String group) {
    this.group = group;
  }

  void onStarted(Incarnation source, long term) {
    startTerms.put(source, term);
    durableTerms.add(new DurableTerm(source.member(), term, source.launchNanos()));
    onTerm(source, term);
  }

  void onTerm(Incarnation source, long term) {
    Long previous = latestTerms.put(source, term);
    if (previous != null && term < previous) {
      found.add(
          violation(
              Kind.TERM_WENT_BACK, "%s went from term %d to %d", source.member(), previous, term));
    }
  }

  void onElected(Incarnation source, Report.Elected elected) {
    onLeader(source, elected.term());
    voters.put(elected.term(), elected.voters());
    for (String voter : elected.voters()) {
      durableTerms.add(new DurableTerm(voter, elected.term(), elected.byNanos()));
    }
  }

  void onActive(Incarnation source, Report.Active sample) {
    onLeader(source, sample.term());
    if (!activities.containsKey(sample.term())) {
      durableTerms.add(new DurableTerm(source.member(), sample.term(), sample.afterNanos()));
    }
    long leaseUntil = sample.beforeNanos() + sample.remainingNanos();
    Activity activity = new Activity(source, sample.afterNanos(), sample.beforeNanos(), leaseUntil);
    activities.merge(sample.term(), activity, Activity::merge);
  }

  void onHandOver(Incarnation source, Report.HandOver handOver) {
    handOverEnds.put(new HandOverStart(source, handOver.fromTerm()), handOver.toTerm());
  }

  private void onLeader(Incarnation source, long term) {
    Incarnation first = leaders.putIfAbsent(term, source);
    if (first != null && !first.equals(source)) {
      found.add(
          violation(
              Kind.TWO_LEADERS_IN_TERM,
              "%s and %s led term %d",
              first.member(),
              source.member(),
              term));
    }
  }

  /** The number of terms that had an active leader. */
  int leaderships() {
    return activities.size();
  }

  /** The leader of the highest active term, if it was still active after {@code nanos}. */
  Optional<String> leaderActiveAfter(long nanos) {
    return Optional.ofNullable(activities.lastEntry())
        .map(Map.Entry::getValue)
        .filter(activity -> activity.activeUntilNanos() > nanos)
        .map(activity -> activity.leader().member());
  }

  List<Violation> violations() {
    List<Violation> all = new ArrayList<>(found);
    // Comparing neighbours suffices only for exact intervals. A sample that was paused has a late
    // activeByNanos, so each term is compared with the earliest activity of all higher terms.
    Map.Entry<Long, Activity> earliest = null;
    for (Map.Entry<Long, Activity> entry : activities.descendingMap().entrySet()) {
      if (earliest != null) {
        checkOverlap(entry, earliest).or(() -> checkLease(entry)).ifPresent(all::add);
      }
      if (earliest == null
          || entry.getValue().activeByNanos() < earliest.getValue().activeByNanos()) {
        earliest = entry;
      }
    }
    startTerms.forEach((source, term) -> checkRestart(source, term).ifPresent(all::add));
    return all;
  }

  private Optional<Violation> checkOverlap(
      Map.Entry<Long, Activity> old, Map.Entry<Long, Activity> later) {
    return old.getValue().activeUntilNanos() > later.getValue().activeByNanos()
        ? Optional.of(overlap(Kind.TWO_ACTIVE, old, old.getValue().activeUntilNanos(), later))
        : Optional.empty();
  }

  /**
   * A leader gives up the rest of its lease when it hands over or votes for its successor. Every
   * other successor has a voter whose promise covers the whole lease.
   */
  private Optional<Violation> checkLease(Map.Entry<Long, Activity> old) {
    Activity activity = old.getValue();
    Map.Entry<Long, Activity> next = activities.higherEntry(old.getKey());
    boolean mayHaveGivenUp =
        !voters.containsKey(next.getKey())
            || voters.get(next.getKey()).contains(activity.leader().member())
            || handedOver(activity.leader(), old.getKey());
    return !mayHaveGivenUp && activity.leaseUntilNanos() > next.getValue().activeByNanos()
        ? Optional.of(overlap(Kind.LEASE_TOO_LONG, old, activity.leaseUntilNanos(), next))
        : Optional.empty();
  }

  private boolean handedOver(Incarnation leader, long term) {
    return handOverEnds.entrySet().stream()
        .anyMatch(range ->
            range.getKey().leader().equals(leader)
                && range.getKey().fromTerm() <= term
                && term <= range.getValue());
  }

  private Optional<Violation> checkRestart(Incarnation source, long startTerm) {
    return durableTerms.stream()
        .filter(durable -> durable.member().equals(source.member()))
        .filter(durable -> durable.byNanos() < source.launchNanos() && durable.term() > startTerm)
        .findFirst()
        .map(durable ->
            violation(
                Kind.TERM_WENT_BACK,
                "%s restarted in term %d after term %d",
                source.member(),
                startTerm,
                durable.term()));
  }

  private Violation overlap(
      Kind kind, Map.Entry<Long, Activity> old, long untilNanos, Map.Entry<Long, Activity> later) {
    return violation(
        kind,
        "%s (term %d) reached %.1f ms into the leadership of %s (term %d), active at %s",
        old.getValue().leader().member(),
        old.getKey(),
        (untilNanos - later.getValue().activeByNanos()) / 1e6,
        later.getValue().leader().member(),
        later.getKey(),
        Time.format(later.getValue().activeByNanos()));
  }

  private Violation violation(Kind kind, String format, Object... arguments) {
    return new Violation(kind, group + ": " + format.formatted(arguments));
  }
}
