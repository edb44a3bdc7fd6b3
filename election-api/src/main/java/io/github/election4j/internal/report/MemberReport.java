/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.report;

import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.wire.WireLimits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The counters, times, eligibility and cautions of a member. The released {@code PeersReply} has
 * only a map of numbers for them, so {@link #encode} and {@link #decode} convert at the wire, and
 * no other code knows the keys of times, eligibility and cautions. Immutable.
 */
public final class MemberReport {

  private static final String HEARTBEAT = "heartbeat-interval-micros";
  private static final String MIN_TIMEOUT = "election-timeout-min-micros";
  private static final String MAX_TIMEOUT = "election-timeout-max-micros";
  private static final String RPC_TIMEOUT = "rpc-timeout-micros";
  private static final String PROMISE = "lease-promise-micros";
  private static final List<String> TIME_KEYS =
      List.of(HEARTBEAT, MIN_TIMEOUT, MAX_TIMEOUT, RPC_TIMEOUT, PROMISE);

  /** Followed by the reason. The value is 1. */
  private static final String NOT_ELIGIBLE = "not-eligible-";

  /** Followed by the name of the caution. The value is 1. */
  private static final String CAUTION = "caution-";

  /** The times in force. Not a {@link Timing}, whose checks a peer's numbers need not pass. */
  public record Times(
      Duration heartbeatInterval,
      Duration minElectionTimeout,
      Duration maxElectionTimeout,
      Duration rpcTimeout,
      Duration promise) {

    /** Takes the times that belong to a promise. */
    public static Times of(Timing timing, Duration promise) {
      return new Times(
          timing.heartbeatInterval(),
          timing.minElectionTimeout(),
          timing.maxElectionTimeout(),
          timing.rpcTimeout(),
          promise);
    }
  }

  private final Map<String, Long> counters = new LinkedHashMap<>();
  private final Optional<Times> times;
  private final List<String> ineligibility;
  private final List<String> cautions;

  /**
   * Leaves out any counter with a key of the times, eligibility or cautions, such as a transport's.
   */
  public MemberReport(
      Map<String, Long> counters,
      Optional<Times> times,
      List<String> ineligibility,
      List<String> cautions) {
    this.counters.putAll(counters);
    this.counters
        .keySet()
        .removeIf(
            key ->
                TIME_KEYS.contains(key) || key.startsWith(NOT_ELIGIBLE) || key.startsWith(CAUTION));
    this.times = times;
    this.ineligibility = List.copyOf(ineligibility);
    this.cautions = List.copyOf(cautions);
  }

  /** Without cautions. */
  public MemberReport(
      Map<String, Long> counters, Optional<Times> times, List<String> ineligibility) {
    this(counters, times, ineligibility, List.of());
  }

  /** Reads the numbers of a {@code PeersReply}, also of a member that reports only counters. */
  public static MemberReport decode(Map<String, Long> numbers) {
    Optional<Times> times =
        numbers.keySet().containsAll(TIME_KEYS)
            ? Optional.of(
                new Times(
                    time(numbers, HEARTBEAT),
                    time(numbers, MIN_TIMEOUT),
                    time(numbers, MAX_TIMEOUT),
                    time(numbers, RPC_TIMEOUT),
                    time(numbers, PROMISE)))
            : Optional.empty();
    return new MemberReport(numbers, times, names(numbers, NOT_ELIGIBLE), names(numbers, CAUTION));
  }

  private static List<String> names(Map<String, Long> numbers, String prefix) {
    return numbers.keySet().stream()
        .filter(key -> key.startsWith(prefix))
        .map(key -> key.substring(prefix.length()))
        .toList();
  }

  private static Duration time(Map<String, Long> numbers, String key) {
    return Duration.of(numbers.getOrDefault(key, 0L), ChronoUnit.MICROS);
  }

  /**
   * The numbers for a {@code PeersReply}. If they exceed {@code maxBytes} or the limit of the
   * protocol, the last counters are left out.
   */
  public Map<String, Long> encode(int maxBytes) {
    Map<String, Long> state = new LinkedHashMap<>();
    times.ifPresent(
        known -> {
          state.put(HEARTBEAT, TimeUnit.MICROSECONDS.convert(known.heartbeatInterval()));
          state.put(MIN_TIMEOUT, TimeUnit.MICROSECONDS.convert(known.minElectionTimeout()));
          state.put(MAX_TIMEOUT, TimeUnit.MICROSECONDS.convert(known.maxElectionTimeout()));
          state.put(RPC_TIMEOUT, TimeUnit.MICROSECONDS.convert(known.rpcTimeout()));
          state.put(PROMISE, TimeUnit.MICROSECONDS.convert(known.promise()));
        });
    ineligibility.forEach(reason -> state.put(NOT_ELIGIBLE + reason, 1L));
    cautions.forEach(name -> state.put(CAUTION + name, 1L));
    Map<String, Long> numbers = new LinkedHashMap<>();
    int bytes = state.keySet().stream().mapToInt(MemberReport::sizeOf).sum();
    for (Map.Entry<String, Long> counter : counters.entrySet()) {
      bytes += sizeOf(counter.getKey());
      if (bytes <= maxBytes && numbers.size() + state.size() < WireLimits.MAX_COUNTERS) {
        numbers.put(counter.getKey(), counter.getValue());
      }
    }
    numbers.putAll(state);
    return numbers;
  }

  private static int sizeOf(String key) {
    return Short.BYTES + key.getBytes(StandardCharsets.UTF_8).length + Long.BYTES;
  }

  /** By the names of {@link io.github.election4j.NamedCounters#byName()}, in display order. */
  public Map<String, Long> counters() {
    return Collections.unmodifiableMap(counters);
  }

  /** Empty if the member does not report them. */
  public Optional<Times> times() {
    return times;
  }

  /**
   * Why the member may not lead, such as {@code task-hangs}. A newer member may have other reasons.
   */
  public List<String> ineligibility() {
    return ineligibility;
  }

  /**
   * The risks that the member sees although it works, such as {@code minority-bootstrap}. A newer
   * member may have other names.
   */
  public List<String> cautions() {
    return cautions;
  }
}
