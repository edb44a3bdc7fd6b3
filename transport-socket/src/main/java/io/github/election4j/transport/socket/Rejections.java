/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.transport.socket.Options.Limit;
import io.github.election4j.transport.socket.ProtocolException.Fault;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts connections that are turned away and wishes beyond a limit, and logs them so that nobody
 * can fill a log: each remote host once, a few hosts a minute, and each limit once a minute.
 */
final class Rejections {

  private static final String ACCEPTED = "connections-accepted";
  private static final String TURNED_AWAY = "connections-turned-away";
  private static final String REQUESTS = "requests-refused";
  private static final String OVER_LIMIT = "over-limit-";

  /** So many hosts are remembered; one that comes again after as many others is logged again. */
  private static final int MAX_HOSTS = 1_024;

  private static final int MAX_HOSTS_PER_MINUTE = 16;

  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  private final Log log;

  /** By the names under which they are documented, in the same order each time. */
  private final Map<String, LongAdder> counts = new LinkedHashMap<>();

  private final Set<String> warned = ConcurrentHashMap.newKeySet();
  private final Map<Limit, RateLimit> limits = new ConcurrentHashMap<>();
  private final RateLimit hosts = new RateLimit();
  private final Set<String> logged = ConcurrentHashMap.newKeySet();

  Rejections() {
    this(Log.SHARED);
  }

  Rejections(Log log) {
    this.log = log;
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

  /** Lets so many lines through in a minute, or one more where threads race. */
  static final class RateLimit {
    private final AtomicInteger passed = new AtomicInteger();
    private volatile long sinceNanos = System.nanoTime();

    boolean tryAcquire(int most) {
      long now = System.nanoTime();
      if (now - sinceNanos >= MINUTE_NANOS) {
        sinceNanos = now;
        passed.set(0);
      }
      return passed.getAndIncrement() < most;
    }
  }

  private LongAdder count(String name) {
    return Objects.requireNonNull(counts.get(name));
  }

  Map<String, Long> counters() {
    Map<String, Long> sums = new LinkedHashMap<>();
    counts.forEach((name, count) -> sums.put(name, count.sum()));
    return Collections.unmodifiableMap(sums);
  }

  SocketTransport.Statistics statistics() {
    return new SocketTransport.Statistics(
        count(ACCEPTED).sum(), count(TURNED_AWAY).sum(), count(REQUESTS).sum());
  }

  long overLimit(Limit limit) {
    return count(OVER_LIMIT + limit.counter()).sum();
  }

  void accepted() {
    count(ACCEPTED).increment();
  }

  /** Warns of something once, however many transports are opened. */
  void warnOnce(String matter, String warning) {
    if (warned.add(matter)) {
      log.add(Level.WARNING, "%s", warning);
    }
  }

  void turnedAway(String host, ProtocolException violation) {
    if (violation.limit.isPresent()) {
      Limit limit = violation.limit.get();
      count(TURNED_AWAY).add(limit == Limit.IDLE_TIME ? 0 : 1);
      overLimit(limit, host, Failures.describe(violation));
      return;
    }
    count(TURNED_AWAY).increment();
    count(TURNED_AWAY + "-" + violation.fault.counter()).increment();
    if (logged.size() >= MAX_HOSTS) {
      logged.clear();
    }
    boolean told = logged.add(host) && hosts.tryAcquire(MAX_HOSTS_PER_MINUTE);
    log.add(
        told ? Level.WARNING : Level.DEBUG,
        "Connection with %s ended: %s%s",
        host,
        Failures.describe(violation),
        told ? " (logged once for each host)" : "");
  }

  void refusedRequest(Limit limit, String host, String reason) {
    count(REQUESTS).increment();
    overLimit(limit, host, reason);
  }

  private void overLimit(Limit limit, String host, String reason) {
    LongAdder count = count(OVER_LIMIT + limit.counter());
    count.increment();
    // A stranger that has nothing more to say does no wrong.
    boolean told =
        limit != Limit.IDLE_TIME
            && limits.computeIfAbsent(limit, absent -> new RateLimit()).tryAcquire(1);
    log.add(
        told ? Level.WARNING : Level.DEBUG,
        "Limit '%s' kept %s out: %s%s",
        limit.counter(),
        host,
        reason,
        told ? " (logged once a minute; %d up to now)".formatted(count.sum()) : "");
  }
}
