/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import io.github.election4j.Activation;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionListener;
import io.github.election4j.ElectionSettings;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.cli.console.LineQueue;
import io.github.election4j.cli.console.Timestamps;
import io.github.election4j.cli.console.Values;
import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.event.EventLine;
import io.github.election4j.cli.supervision.SupervisorMessage;
import io.github.election4j.internal.settings.ReplicaIds;
import io.github.election4j.internal.settings.SettingValues;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Prints a member's events, one per line. Printing never blocks on a slow reader. Thread-safe. */
final class EventPrinter implements ElectionListener {

  private final String group;
  private final Optional<String> suffix;
  private final LineQueue lines;
  private final ElectionSettings settings;
  private volatile Supplier<Timing> inForce;
  private final CompletableFuture<Optional<String>> stopped = new CompletableFuture<>();

  /** Guards the fields below, and keeps the lines in order. */
  private final ReentrantLock lock = new ReentrantLock();

  /**
   * Supplies the member's id, which may change while the member runs. A replica's id is not known
   * until the replica has started, so earlier events are buffered in {@code held}.
   */
  private Optional<Supplier<String>> member = Optional.empty();

  private final List<Runnable> held = new ArrayList<>();
  private Role role = Role.FOLLOWER;
  private Optional<String> leader = Optional.empty();

  /**
   * Creates a printer. If {@code suffix} is present, events are printed as text, with the suffix
   * after the member's id. Otherwise events are printed as JSON.
   */
  EventPrinter(String group, Optional<String> suffix, LineQueue lines, ElectionSettings settings) {
    this.group = group;
    this.suffix = suffix;
    this.lines = lines;
    this.settings = settings;
    inForce = settings::timing;
  }

  void setMember(Supplier<String> id) {
    lock.lock();
    try {
      member = Optional.of(id);
      held.forEach(Runnable::run);
      held.clear();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Sets the supplier of the member's current {@link Timing}. Until this method is called, event
   * lines report the configured lease duration.
   */
  void useTimingOf(Supplier<Timing> member) {
    inForce = member;
  }

  /**
   * Returns the current lease duration, or empty if leaders are configured to become active as soon
   * as they are elected, in which case there is no exclusive lease.
   */
  private Optional<Duration> lease() {
    double stretch =
        (double) inForce.get().minElectionTimeout().toNanos()
            / settings.timing().minElectionTimeout().toNanos();
    return settings.lease().activation() == Activation.WHEN_EXCLUSIVE
        ? Optional.of(Duration.ofNanos((long) (stretch * settings.lease().length().toNanos())))
        : Optional.empty();
  }

  @Override
  public void onEvent(Instant at, ElectionEvent event) {
    if (suffix.isPresent() && isLogged(event)) {
      return;
    }
    lock.lock();
    try {
      if (member.isEmpty()) {
        held.add(() -> take(at, event, event.term()));
      } else {
        take(at, event, event.term());
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns whether the library logs the event as a warning. Text output omits such events, because
   * the library logs one warning for all groups, whereas the event would be printed once for each
   * group.
   */
  private static boolean isLogged(ElectionEvent event) {
    return event instanceof ElectionEvent.Warning || event instanceof ElectionEvent.TaskOverrun;
  }

  private void take(Instant at, ElectionEvent event, long term) {
    switch (event) {
      case ElectionEvent.Started started -> {
        role = started.role();
        print(at, EventKind.STARTED, term);
      }
      case ElectionEvent.RoleChanged change -> {
        role = change.to();
        Optional<String> votes =
            Optional.of(String.join(" ", change.votes())).filter(ids -> !ids.isEmpty());
        String from = Values.word(change.from());
        String reason = change.reason();
        print(at, EventKind.ROLE_CHANGED, term, "from", from, "reason", reason, "votes", votes);
      }
      case ElectionEvent.LeaderElected elected -> {
        leader = elected.leader().map(Leader::id);
        print(at, EventKind.LEADER_ELECTED, term);
      }
      case ElectionEvent.LeadershipGained _ ->
          print(at, EventKind.LEADERSHIP_GAINED, term, "lease", lease().map(SettingValues::text));
      case ElectionEvent.LeadershipLost lost ->
          print(at, EventKind.LEADERSHIP_LOST, term, "reason", lost.reason());
      case ElectionEvent.TaskOverrun late ->
          print(at, EventKind.TASK_OVERRUN, term, "overrun", late.overrun().toMillis() + "ms");
      case ElectionEvent.MembersChanged now -> {
        String id = now.configurationId();
        String ids = String.join(" ", now.members().stream().map(Member::id).toList());
        print(at, EventKind.MEMBERS_CHANGED, term, "configuration", id, "members", ids);
      }
      case ElectionEvent.MembersConfirmed now ->
          print(at, EventKind.MEMBERS_CONFIRMED, term, "configuration", now.configurationId());
      case ElectionEvent.EventsLeftOut left ->
          print(at, EventKind.EVENTS_LEFT_OUT, term, "count", left.count());
      case ElectionEvent.Warning warning ->
          print(at, EventKind.WARNING, term, "message", warning.message());
      case ElectionEvent.Stopped end -> {
        role = end.failure().isPresent() ? Role.FAILED : Role.CLOSED;
        leader = Optional.empty();
        print(at, EventKind.STOPPED, term, "reason", end.failure());
        stopped.complete(end.failure());
      }
    }
  }

  void onReport(SupervisorMessage report) {
    Instant now = Instant.now();
    long term = report.term();
    long number = report.number();
    String text = report.text();
    lock.lock();
    try {
      switch (report.kind()) {
        case STARTED -> print(now, EventKind.PROGRAM_STARTED, term, "pid", number);
        case STUCK ->
            print(
                now, EventKind.WARNING, term, "message", "the program cannot be stopped: " + text);
        default -> print(now, EventKind.PROGRAM_ENDED, term, "status", number, "reason", text);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns a future that completes when the member's last event has been queued. If the member has
   * failed, the future's value describes the failure.
   */
  CompletableFuture<Optional<String>> stopped() {
    return stopped;
  }

  boolean awaitWritten(Duration timeout) throws InterruptedException {
    return lines.awaitWritten(timeout);
  }

  /**
   * Prints an event. {@code details} holds alternating names and values. A detail whose value is an
   * empty {@code Optional} is omitted.
   */
  private void print(Instant at, EventKind kind, long term, Object... details) {
    Map<String, String> given = new HashMap<>();
    for (int index = 0; index < details.length; index += 2) {
      Object value = details[index + 1];
      if (!value.equals(Optional.empty())) {
        String text = (value instanceof Optional<?> some ? some.get() : value).toString();
        given.put(details[index].toString(), text);
      }
    }
    String state = Values.word(role);
    EventLine line =
        new EventLine(at, member.orElseThrow().get(), group, kind, term, leader, state, given);
    if (kind.isNeverDropped()) {
      lines.print(text(line));
    } else {
      lines.offer(text(line), missing -> text(line.leftOut(missing)));
    }
  }

  private String text(EventLine line) {
    return suffix
        .map(end -> line.member() + end)
        .map(who -> Timestamps.timeOfDay(line.at()) + "  " + who + "  " + line.toSentence())
        .map(ReplicaIds::asAddresses)
        .orElseGet(line::toJson);
  }
}
