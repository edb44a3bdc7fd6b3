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
 * The counters, timeouts, eligibility and cautions (warnings about risks) that a member reports to
 * an operator. The wire format of {@code PeersReply} has no fields for these values, so they are
 * sent in its map of named numbers. {@link #encode} and {@link #decode} convert to and from that
 * map, so no other code depends on the keys for timeouts, eligibility and cautions. Immutable.
 */
public final class MemberReport {

  /**
   * The caution of a member that was started with priority 0, and that the configuration lets lead.
   * Scripts depend on this name.
   */
  public static final String PROMOTED_WITNESS = "witness-may-lead";

  private static final String HEARTBEAT = "heartbeat-interval-micros";
  private static final String MIN_TIMEOUT = "election-timeout-min-micros";
  private static final String MAX_TIMEOUT = "election-timeout-max-micros";
  private static final String RPC_TIMEOUT = "rpc-timeout-micros";
  private static final String PROMISE = "lease-promise-micros";
  private static final List<String> TIME_KEYS =
      List.of(HEARTBEAT, MIN_TIMEOUT, MAX_TIMEOUT, RPC_TIMEOUT, PROMISE);

  /**
   * The key prefix for a reason why the member may not lead. The reason follows the prefix, and the
   * key maps to 1.
   */
  private static final String NOT_ELIGIBLE = "not-eligible-";

  /**
   * The key prefix for an entry of {@link #cautions()}. The caution's name follows the prefix, and
   * the key maps to 1.
   */
  private static final String CAUTION = "caution-";

  /**
   * The heartbeat interval, timeouts and lease duration in effect. This record does not use {@link
   * Timing}, because the values that a peer reports need not satisfy the rules for a {@code
   * Timing}.
   */
  public record Times(
      Duration heartbeatInterval,
      Duration minElectionTimeout,
      Duration maxElectionTimeout,
      Duration rpcTimeout,
      Duration promise) {

    /** Creates an instance from a {@link Timing} and the lease duration {@code promise}. */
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
   * Creates a report. A counter is dropped if its key is reserved for the timeouts, eligibility or
   * cautions, as may happen with a transport's counters.
   */
  public MemberReport(
      Map<String, Long> counters,
      Optional<Times> times,
      List<String> ineligibility,
      List<String> cautions) {
    this.counters.putAll(counters);
    this.counters
        .keySet()
        .removeIf(key ->
            TIME_KEYS.contains(key) || key.startsWith(NOT_ELIGIBLE) || key.startsWith(CAUTION));
    this.times = times;
    this.ineligibility = List.copyOf(ineligibility);
    this.cautions = List.copyOf(cautions);
  }

  /** Returns the key of the counter that holds the highest known restart number of a peer. */
  public static String restartKey(String id) {
    String key = "restart-number-of-" + id;
    return key.substring(0, Math.min(key.length(), WireLimits.MAX_NAME_BYTES));
  }

  /** Decodes the map in a {@code PeersReply}. A map that contains only counters is valid. */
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
   * Encodes this report as the map for a {@code PeersReply}. If the map would exceed {@code
   * maxBytes} or the protocol's limit on entries, the last counters are omitted.
   */
  public Map<String, Long> encode(int maxBytes) {
    Map<String, Long> state = new LinkedHashMap<>();
    times.ifPresent(known -> {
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

  /**
   * Returns the counters in display order, keyed as in {@link
   * io.github.election4j.NamedCounters#byName()}.
   */
  public Map<String, Long> counters() {
    return Collections.unmodifiableMap(counters);
  }

  /** Returns the timeouts in effect; empty if the member does not report them. */
  public Optional<Times> times() {
    return times;
  }

  /**
   * Returns the reasons why the member may not lead, such as {@code task-hangs}. A member that runs
   * a newer version may report reasons that this version does not define.
   */
  public List<String> ineligibility() {
    return ineligibility;
  }

  /**
   * Returns the names of the risks that the member has detected but that do not stop it from
   * working, such as {@code minority-bootstrap}. A member that runs a newer version may report
   * names that this version does not define.
   */
  public List<String> cautions() {
    return cautions;
  }
}
