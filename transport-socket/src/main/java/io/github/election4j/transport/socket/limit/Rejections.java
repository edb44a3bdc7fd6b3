/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

import io.github.election4j.transport.socket.io.Clock;
import io.github.election4j.transport.socket.limit.ProtocolException.Fault;
import io.github.election4j.transport.socket.log.Failures;
import io.github.election4j.transport.socket.log.Log;
import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the connections and requests that the transports of one provider accept and reject. It
 * logs rejections at a rate at which nobody can fill the log: each remote host once, a few hosts a
 * minute, and each limit once a minute. For any thread.
 */
public final class Rejections {

  private static final String ACCEPTED = "connections-accepted";
  private static final String TURNED_AWAY = "connections-turned-away";
  private static final String REQUESTS = "requests-refused";
  private static final String OVER_LIMIT = "over-limit-";

  /** When this many hosts have been logged, all are forgotten and can be logged again. */
  private static final int MAX_HOSTS = 1_024;

  private static final int MAX_HOSTS_PER_MINUTE = 16;

  /** The time of the core's {@code SlowRestart}, which this module cannot see. */
  private static final long SLOW_RESTART_NANOS = 120_000_000_000L;

  private final Log log;
  private final Clock clock;
  private final long startNanos;

  /** By their documented names, in a fixed order. */
  private final Map<String, LongAdder> counts = new LinkedHashMap<>();

  private final Set<String> warnedSubjects = ConcurrentHashMap.newKeySet();
  private final Set<String> loggedHosts = ConcurrentHashMap.newKeySet();
  private final Map<Limit, RateLimit> limitWarnings = new ConcurrentHashMap<>();
  private final RateLimit hostWarnings;

  public Rejections(Log log, Clock clock) {
    this.log = log;
    this.clock = clock;
    this.startNanos = clock.nanoTime();
    this.hostWarnings = new RateLimit(clock, MAX_HOSTS_PER_MINUTE);
    counts.put(ACCEPTED, new LongAdder());
    counts.put(TURNED_AWAY, new LongAdder());
    for (Fault fault : Fault.values()) {
      counts.put(TURNED_AWAY + "-" + fault.counter(), new LongAdder());
    }
    counts.put(REQUESTS, new LongAdder());
    for (Limit limit : Limit.values()) {
      counts.put(OVER_LIMIT + limit.counter(), new LongAdder());
    }
  }

  private LongAdder count(String name) {
    return Objects.requireNonNull(counts.get(name));
  }

  public Map<String, Long> counters() {
    Map<String, Long> sums = new LinkedHashMap<>();
    counts.forEach((name, count) -> sums.put(name, count.sum()));
    return Collections.unmodifiableMap(sums);
  }

  public long accepted() {
    return count(ACCEPTED).sum();
  }

  public long turnedAway() {
    return count(TURNED_AWAY).sum();
  }

  public long refusedRequests() {
    return count(REQUESTS).sum();
  }

  /** Logs one warning per subject, however many transports are opened. */
  public void warnOnce(String subject, String warning) {
    if (warnedSubjects.add(subject)) {
      log.add(Level.WARNING, "%s", warning);
    }
  }

  public void onAccepted() {
    count(ACCEPTED).increment();
  }

  public void onTurnedAway(String host, ProtocolException violation) {
    if (violation.limit().isPresent()) {
      Limit limit = violation.limit().get();
      count(TURNED_AWAY).add(limit == Limit.IDLE_TIME ? 0 : 1);
      onOverLimit(limit, host, Failures.describe(violation));
      return;
    }
    count(TURNED_AWAY).increment();
    count(TURNED_AWAY + "-" + violation.fault().counter()).increment();
    if (loggedHosts.size() >= MAX_HOSTS) {
      loggedHosts.clear();
    }
    // Processes with several elections open them one after another, so a group may still be
    // missing.
    boolean starting =
        violation.fault() == Fault.GROUP && clock.nanoTime() - startNanos < SLOW_RESTART_NANOS;
    boolean first = loggedHosts.add(starting ? "start " + host : host) && hostWarnings.tryAcquire();
    log.add(
        !first ? Level.DEBUG : starting ? Level.INFO : Level.WARNING,
        "Closed the connection with %s: %s%s",
        host,
        Failures.describe(violation),
        first ? " (logged once for each host)" : "");
  }

  public void onRequestRefused(Limit limit, String host, String reason) {
    count(REQUESTS).increment();
    onOverLimit(limit, host, reason);
  }

  private void onOverLimit(Limit limit, String host, String reason) {
    LongAdder count = count(OVER_LIMIT + limit.counter());
    count.increment();
    // An idle client is normal, and deserves no warning.
    boolean warn =
        limit != Limit.IDLE_TIME
            && limitWarnings.computeIfAbsent(limit, absent -> new RateLimit(clock, 1)).tryAcquire();
    log.add(
        warn ? Level.WARNING : Level.DEBUG,
        "Limit '%s' exceeded by %s: %s%s",
        limit.counter(),
        host,
        reason,
        warn ? " (logged once a minute; %d so far)".formatted(count.sum()) : "");
  }
}
