/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.ElectionSettings.AllowAdmin;
import io.github.election4j.ElectionSettings.HandOver;
import io.github.election4j.ElectionSettings.Lease;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.wire.WireLimits;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The validation of ElectionSettings")
class SettingsRulesTest {

  private static final ElectionSettings LOCAL = Election.builder().timing(Timing.LOCAL).settings();
  private static final String TIMES =
      "heartbeatInterval minElectionTimeout maxElectionTimeout rpcTimeout";

  @ParameterizedTest
  @ValueSource(strings = {"a", "A1", "node-1.example_org", "10.0.0.1:7400", "0"})
  @DisplayName("A group name may contain letters, digits and the characters . _ : -")
  void plainGroups(String group) {
    assertEquals(List.of(), faultsOf(inGroup(group)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "-a", ".a", "a b", "a=b", "a,b", "a/b", "é", "a\n", "a\u0000"})
  @DisplayName(
      "A group name is refused if it is empty, begins with punctuation or contains an invalid"
          + " character")
  void oddGroups(String group) {
    assertEquals(
        List.of(new Fault("group", "'" + group + "'", WireLimits.NAME_RULE)),
        faultsOf(inGroup(group)));
  }

  /**
   * Each test case consists of an {@code ElectionSettings} value and the names of its invalid
   * settings.
   */
  static Stream<Arguments> rules() {
    Duration ages = Duration.ofSeconds(Long.MAX_VALUE);
    Duration back = Duration.ofSeconds(-1);
    return Stream.of(
        arguments(LOCAL, ""),
        arguments(inGroup("g".repeat(128)), ""),
        arguments(inGroup("g".repeat(129)), "group"),
        arguments(Election.builder().minimumQuorum(0).settings(), "minimumQuorum"),
        // The heartbeat interval must be at most half the shortest election timeout.
        arguments(of(timing(250, 500, 600, 100), lease(500, 0), LOCAL.handOver()), "lease"),
        arguments(with(timing(76, 150, 300, 100)), "heartbeatInterval lease"),
        // The minimum election timeout must be below the maximum election timeout, and must not be
        // shorter than the RPC timeout.
        arguments(with(timing(50, 150, 151, 100)), ""),
        arguments(with(timing(50, 150, 150, 100)), "maxElectionTimeout"),
        arguments(with(timing(50, 300, 150, 100)), "maxElectionTimeout"),
        arguments(with(timing(50, 150, 300, 150)), ""),
        arguments(with(timing(50, 150, 300, 151)), "rpcTimeout"),
        // The configured lease duration must not exceed the minimum election timeout (design,
        // section 4), and the lease must outlast two heartbeat intervals.
        arguments(with(lease(151, 0.1)), "lease"),
        arguments(with(lease(100, 0)), "lease"),
        arguments(with(lease(101, 0)), ""),
        arguments(with(lease(122, 0.1)), "lease"),
        arguments(with(lease(123, 0.1)), ""),
        // taskGrace must be at most two thirds of closeTimeout, to leave time for the hand-over.
        arguments(with(handOver(2_000, 2_000)), "taskGrace"),
        arguments(with(handOver(2_001, 3_000)), "taskGrace"),
        arguments(with(handOver(2_000, 3_000)), ""),
        arguments(with(handOver(0, 0)), "closeTimeout"),
        arguments(with(handOver(0, 1)), ""),
        // Each duration has a lower and an upper bound.
        arguments(of(timing(0, 0, -1_000, 0), lease(0, 0.1), LOCAL.handOver()), TIMES + " lease"),
        arguments(
            of(
                new Timing(ages, ages, ages, back),
                new Lease(ages, 0.1, Activation.WHEN_EXCLUSIVE),
                new HandOver(ages, ages, false, AllowAdmin.NONE)),
            TIMES + " lease taskGrace closeTimeout"));
  }

  @ParameterizedTest
  @MethodSource("rules")
  @DisplayName("The validation reports exactly the settings that break a rule")
  void faults(ElectionSettings settings, String expected) {
    assertEquals(
        expected, faultsOf(settings).stream().map(Fault::setting).collect(Collectors.joining(" ")));
  }

  @ParameterizedTest
  @ValueSource(doubles = {-0.01, 0.5, 1, Double.NaN, Double.POSITIVE_INFINITY})
  @DisplayName("maxClockDrift must be at least 0 and less than 0.5")
  void driftInBounds(double drift) {
    faults(with(lease(150, drift)), "maxClockDrift");
  }

  @Test
  @DisplayName(
      "A configuration error contains the name of the setting, its value and the violated rule")
  void faultsCanBeActedOn() {
    Fault fault = faultsOf(with(timing(50, 150, 120, 100))).get(0);
    assertEquals("120ms", fault.value());
    String said = fault.toText(name -> "--" + name);
    assertTrue(
        said.startsWith("--maxElectionTimeout is 120ms; expected more than --minElectionTimeout"),
        said);
    assertEquals(fault.toString(), said.replace("--", ""));
  }

  @Test
  @DisplayName(
      "The ElectionSettings records reject null immediately with a NullPointerException that"
          + " contains the component name")
  void nullIsRefused() {
    assertNamed("group", () -> inGroup(null));
    assertNamed("timing", () -> of(null, LOCAL.lease(), LOCAL.handOver()));
    assertNamed("lease", () -> of(LOCAL.timing(), null, LOCAL.handOver()));
    assertNamed("handOver", () -> of(LOCAL.timing(), LOCAL.lease(), null));
    Duration some = Duration.ofMillis(1);
    assertNamed("rpcTimeout", () -> new Timing(some, some, some, null));
    assertNamed("activation", () -> new Lease(some, 0, null));
    assertNamed("allowAdmin", () -> new HandOver(some, some, false, null));
  }

  @Test
  @DisplayName(
      "Configuration errors print durations in the command-line format, such as 150ms or 2s")
  void durationsAreReadable() {
    assertEquals("0ms", Faults.show(Duration.ZERO));
    assertEquals("150ms", Faults.show(Duration.ofMillis(150)));
    assertEquals("1500ms", Faults.show(Duration.ofMillis(1_500)));
    assertEquals("2s", Faults.show(Duration.ofSeconds(2)));
    assertEquals("-1s", Faults.show(Duration.ofSeconds(-1)));
    assertEquals("0.0015ms", Faults.show(Duration.ofNanos(1_500)));
  }

  private static List<Fault> faultsOf(ElectionSettings settings) {
    return new SettingsRules(settings).check();
  }

  private static ElectionSettings inGroup(String group) {
    return new ElectionSettings(group, LOCAL.timing(), LOCAL.lease(), 1, LOCAL.handOver());
  }

  private static ElectionSettings with(Timing timing) {
    return of(timing, LOCAL.lease(), LOCAL.handOver());
  }

  private static ElectionSettings with(Lease lease) {
    return of(LOCAL.timing(), lease, LOCAL.handOver());
  }

  private static ElectionSettings with(HandOver handOver) {
    return of(LOCAL.timing(), LOCAL.lease(), handOver);
  }

  private static ElectionSettings of(Timing timing, Lease lease, HandOver handOver) {
    return new ElectionSettings(LOCAL.group(), timing, lease, 1, handOver);
  }

  private static void assertNamed(String name, Runnable call) {
    assertEquals(name, assertThrows(NullPointerException.class, call::run).getMessage());
  }

  private static Timing timing(long heartbeat, long min, long max, long rpc) {
    return new Timing(
        Duration.ofMillis(heartbeat),
        Duration.ofMillis(min),
        Duration.ofMillis(max),
        Duration.ofMillis(rpc));
  }

  private static Lease lease(long millis, double drift) {
    return new Lease(Duration.ofMillis(millis), drift, Activation.WHEN_EXCLUSIVE);
  }

  private static HandOver handOver(long grace, long close) {
    return new HandOver(
        Duration.ofMillis(grace), Duration.ofMillis(close), false, AllowAdmin.LOOPBACK);
  }
}
