/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import java.security.Security;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Computes how old an entry in the JVM's DNS cache can be, based on the properties that configure
 * the cache. The JDK reads these properties only once, at its first lookup, and has no API that
 * returns the values in effect.
 */
public final class AddressCache {

  /**
   * The typical DNS propagation delay outside the JVM: 30 s in the CoreDNS cache, plus the time to
   * publish a pod's address.
   */
  public static final Duration NAME_SERVICE_LAG = Duration.ofSeconds(40);

  /** The JDK's default for {@code networkaddress.cache.ttl}. */
  public static final int DEFAULT_SECONDS = 30;

  /**
   * A cache time in seconds, as set by a security property and by the equivalent system property.
   * The security property takes precedence.
   */
  private record Seconds(Optional<Integer> security, Optional<Integer> system) {

    Optional<Integer> first() {
      return security.or(() -> system);
    }

    Stream<Integer> both() {
      return Stream.concat(security.stream(), system.stream());
    }
  }

  private final Seconds fresh;

  /**
   * How long the JDK keeps using an expired cache entry if new lookups fail. This time is added to
   * {@link #fresh}.
   */
  private final Seconds stale;

  AddressCache(UnaryOperator<String> security, UnaryOperator<String> system) {
    fresh =
        new Seconds(
            read(security, "networkaddress.cache.ttl", Integer::valueOf),
            read(system, "sun.net.inetaddr.ttl", Integer::decode));
    stale =
        new Seconds(
            read(security, "networkaddress.cache.stale.ttl", Integer::valueOf),
            read(system, "sun.net.inetaddr.stale.ttl", Integer::decode));
  }

  public static AddressCache ofThisJvm() {
    return new AddressCache(Security::getProperty, System::getProperty);
  }

  /** Parses a property. Like the JDK, this method ignores a value that cannot be parsed. */
  private static Optional<Integer> read(
      UnaryOperator<String> properties, String key, Function<String, Integer> parser) {
    try {
      return Optional.ofNullable(properties.apply(key)).map(parser);
    } catch (NumberFormatException ignoredByJdk) {
      return Optional.empty();
    }
  }

  /**
   * Returns the maximum age of a cache entry, assuming that the properties were set before the
   * first lookup; empty if entries never expire.
   */
  public Optional<Duration> stated() {
    long seconds = fresh.first().orElse(DEFAULT_SECONDS);
    long further = seconds == 0 ? 0 : Math.max(0, stale.first().orElse(0));
    return seconds < 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds + further));
  }

  /**
   * Returns the maximum age of a cache entry in the worst case, in which any of the properties may
   * have been set too late to take effect; empty if entries may never expire.
   */
  public Optional<Duration> longest() {
    if (fresh.both().anyMatch(seconds -> seconds < 0)) {
      return Optional.empty();
    }
    return Optional.of(
        Duration.ofSeconds(fresh.both().reduce(DEFAULT_SECONDS, Math::max))
            .plusSeconds(stale.both().reduce(0, Math::max)));
  }
}
