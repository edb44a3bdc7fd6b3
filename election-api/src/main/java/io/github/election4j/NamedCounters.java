/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import io.github.election4j.wire.WireLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A snapshot of all counters of a member, as name-value pairs for a metrics system. The snapshot
 * contains the counters from {@link ElectionCounters} and {@link TaskStatus}, and further counters
 * that are not in those records. Some values, such as {@code events-waiting} and {@code
 * task-failing}, are gauges that can decrease. Later versions may add names, but will not change
 * existing names. Immutable.
 *
 * {@snippet :
 * election.namedCounters().byName().forEach((name, value) -> System.out.println(name + " " + value));
 * }
 *
 * @see Election#namedCounters()
 * @since 0.1
 */
public final class NamedCounters {

  /**
   * One counter. {@code name} is its key in {@link #byName()}, and {@code path} is its key in
   * {@link #byPath()}. If {@code isTime} is true, {@code value} is in nanoseconds.
   */
  private record Entry(String name, String path, long value, boolean isTime) {}

  private final List<Entry> own;

  /**
   * The transport's counters. They are stored separately and listed last, because a custom
   * transport may use any names and values.
   */
  private final Map<String, Long> transport;

  private NamedCounters(List<Entry> own, Map<String, Long> transport) {
    this.own = own;
    this.transport = transport;
  }

  /**
   * Creates an instance from the counters that every engine provides. Applications call {@link
   * Election#namedCounters()}.
   *
   * @param all the value of {@link ElectionStatus#counters()}
   * @param tasks the state of the tasks
   * @param runsCutShort see {@link Election#runsCutShort()}
   * @return the named counters
   */
  public static NamedCounters of(ElectionCounters all, TaskStatus tasks, long runsCutShort) {
    ElectionCounters.Elections elections = requireNonNull(all, "all").elections();
    ElectionCounters.Leaderships leaderships = all.leaderships();
    ElectionCounters.Messages messages = all.messages();
    Table table = new Table();
    table.add("elections-begun", "elections.begun", elections.begun());
    table.add("elections-won", "elections.won", elections.won());
    table.add("elections-lost", "elections.lost", elections.lost());
    table.add("votes-granted", "elections.votes.granted", elections.votes().granted());
    table.add("votes-refused", "elections.votes.refused", elections.votes().refused());
    table.add("pre-votes-granted", "elections.preVotes.granted", elections.preVotes().granted());
    table.add("pre-votes-refused", "elections.preVotes.refused", elections.preVotes().refused());
    table.add("leaderships-gained", "leaderships.gained", leaderships.gained());
    table.add("leaderships-lost", "leaderships.lost", leaderships.lost());
    ElectionCounters.Absence absence = leaderships.absence();
    table.add("without-leader-now", "leaderships.absence.now", absence.now());
    table.add("without-leader-longest", "leaderships.absence.longest", absence.longest());
    table.add("without-leader-total", "leaderships.absence.total", absence.total());
    table.add("heartbeats-sent", "heartbeats.sent", all.heartbeats().sent());
    table.add("heartbeats-answered", "heartbeats.answered", all.heartbeats().answered());
    table.add("heartbeats-late", "heartbeats.late", all.heartbeats().late());
    table.add("heartbeats-failed", "heartbeats.failed", all.heartbeats().failed());
    table.add("writes", "writes.count", all.writes().count());
    table.add("writes-mean", "writes.mean", all.writes().mean());
    table.add("writes-worst", "writes.worst", all.writes().worst());
    table.add("events-waiting", "events.waiting", all.events().waiting());
    table.add("events-left-out", "events.leftOut", all.events().leftOut());
    table.add("task-failures", "tasks.failures", requireNonNull(tasks, "tasks").failures());
    table.add("task-failing", "tasks.failing", tasks.failing() ? 1 : 0);
    table.add("task-hanging", "tasks.hanging", tasks.hanging() ? 1 : 0);
    table.add("task-runs-cut-short", "tasks.runsCutShort", runsCutShort);
    table.add("evidence", "messages.evidence", messages.evidence());
    table.add("refused", "messages.refusedRequests", messages.refusedRequests());
    table.add("refused-replies", "messages.refusedReplies", messages.refusedReplies());
    return new NamedCounters(List.copyOf(table.entries), withoutNulls(messages.transport()));
  }

  private static Map<String, Long> withoutNulls(Map<String, Long> counters) {
    Map<String, Long> copy = new LinkedHashMap<>(counters);
    copy.entrySet().removeIf(counter -> counter.getKey() == null || counter.getValue() == null);
    return copy;
  }

  /**
   * Returns a copy with an additional counter, for engines that have counters of their own.
   *
   * @param name the key in both {@link #byName()} and {@link #byPath()}, with the same syntax as a
   *     member id
   * @param count at least 0
   * @return the copy
   * @throws IllegalArgumentException if the name is invalid or the count is negative
   */
  public NamedCounters with(String name, long count) {
    if (!WireLimits.isName(requireNonNull(name, "name")) || count < 0) {
      throw new IllegalArgumentException(
          "counter '%s' is %d; expected a name that is valid as a member's id, and at least 0"
              .formatted(name, count));
    }
    List<Entry> more = new ArrayList<>(own);
    more.add(new Entry(name, name, count, false));
    return new NamedCounters(more, transport);
  }

  /**
   * Returns the counters under the names used by {@code election status --json}, such as {@code
   * heartbeats-sent} and {@code elections-lost-timed-out}. A counter that {@link ElectionCounters}
   * breaks down by an enum has entries only for the constants that have occurred. A transport
   * counter is omitted if its value is negative, or if its name is invalid or already in use.
   *
   * @return an unmodifiable map in display order; a value whose name ends in {@code -micros} is a
   *     duration in microseconds, and one whose name ends in {@code -millis} is in milliseconds
   */
  public Map<String, Long> byName() {
    Map<String, Long> byName = new LinkedHashMap<>();
    for (Entry entry : own) {
      byName.put(entry.name(), entry.isTime() ? entry.value() / 1_000 : entry.value());
    }
    transport.forEach((name, count) -> {
      if (WireLimits.isName(name) && count >= 0) {
        byName.putIfAbsent(name, count);
      }
    });
    return Collections.unmodifiableMap(byName);
  }

  /**
   * Returns the counters as JMX exposes them, under their paths in {@link ElectionCounters}, such
   * as {@code heartbeats.sent} and {@code elections.lost.TIMED_OUT}. The counters of tasks have
   * paths such as {@code tasks.failures}, and the further counters have the same keys as in {@link
   * #byName()}.
   *
   * @return an unmodifiable map of counts and times. Times are in seconds, unless the key names
   *     another unit, as {@code shutdown-millis} does
   */
  public Map<String, Double> byPath() {
    Map<String, Double> byPath = new LinkedHashMap<>();
    for (Entry entry : own) {
      byPath.put(entry.path(), entry.value() / (entry.isTime() ? 1e9 : 1));
    }
    transport.forEach(
        (name, count) -> byPath.put("messages.transport." + name, count.doubleValue()));
    return Collections.unmodifiableMap(byPath);
  }

  /** Returns the string form of {@link #byName()}. */
  @Override
  public String toString() {
    return byName().toString();
  }

  private static final class Table {

    private final List<Entry> entries = new ArrayList<>();

    void add(String name, String path, long count) {
      entries.add(new Entry(name, path, count, false));
    }

    void add(String name, String path, Duration time) {
      entries.add(new Entry(name + "-micros", path, time.toNanos(), true));
    }

    void add(String name, String path, Map<? extends Enum<?>, Long> kinds) {
      kinds.forEach((kind, count) -> {
        String word = kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
        add(name + "-" + word, path + "." + kind.name(), count);
      });
    }
  }
}
