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
 * How old an answer from the JVM's cache of addresses can be. The JDK reads the properties once, at
 * its first lookup, and does not tell which values it has found.
 */
public final class AddressCache {

  /** The usual lag of a name outside the JVM: 30 s in CoreDNS, and the publication of a pod. */
  public static final Duration NAME_SERVICE_LAG = Duration.ofSeconds(40);

  /** The JDK's default for {@code networkaddress.cache.ttl}. */
  public static final int DEFAULT_SECONDS = 30;

  /** The values of a security property and of the system property that it overrides. */
  private record Seconds(Optional<Integer> security, Optional<Integer> system) {

    Optional<Integer> first() {
      return security.or(() -> system);
    }

    Stream<Integer> both() {
      return Stream.concat(security.stream(), system.stream());
    }
  }

  private final Seconds fresh;

  /** For how long after {@link #fresh} an answer replaces a lookup that fails. */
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

  /** The JDK ignores a value that it cannot parse. */
  private static Optional<Integer> read(
      UnaryOperator<String> properties, String key, Function<String, Integer> parser) {
    try {
      return Optional.ofNullable(properties.apply(key)).map(parser);
    } catch (NumberFormatException ignoredByJdk) {
      return Optional.empty();
    }
  }

  /** The age if the properties were set before the first lookup; empty if it has no end. */
  public Optional<Duration> stated() {
    long seconds = fresh.first().orElse(DEFAULT_SECONDS);
    long further = seconds == 0 ? 0 : Math.max(0, stale.first().orElse(0));
    return seconds < 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds + further));
  }

  /** The age whichever of the properties were set too late; empty if it may have no end. */
  public Optional<Duration> longest() {
    if (fresh.both().anyMatch(seconds -> seconds < 0)) {
      return Optional.empty();
    }
    return Optional.of(
        Duration.ofSeconds(fresh.both().reduce(DEFAULT_SECONDS, Math::max))
            .plusSeconds(stale.both().reduce(0, Math::max)));
  }
}
