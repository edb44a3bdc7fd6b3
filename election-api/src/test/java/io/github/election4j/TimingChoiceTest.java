/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.internal.engine.Providers;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The timing that the builder derives from its settings")
class TimingChoiceTest {

  /** Returns a builder with the given settings, applied in order. Times are in milliseconds. */
  private static ElectionBuilder builder(String settings) {
    ElectionBuilder builder = Election.builder("a");
    for (String setting : settings.split(" ")) {
      String[] parts = setting.split("[=-]", 3);
      if (parts[0].equals("preset")) {
        builder.timing(parts[1].equals("SHARED") ? Timing.SHARED : Timing.WIDE);
        continue;
      }
      Duration time = Duration.ofMillis(Long.parseLong(parts[1]));
      switch (parts[0]) {
        case "heartbeat" -> builder.heartbeatInterval(time);
        case "election" ->
            builder.electionTimeout(time, Duration.ofMillis(Long.parseLong(parts[2])));
        case "rpc" -> builder.rpcTimeout(time);
        case "lease" -> builder.lease(time);
        case "ceiling" -> builder.stretchUpTo(time);
        case "grace" -> builder.taskGrace(time);
        default -> builder.closeTimeout(time);
      }
    }
    return builder;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # set                                           | heartbeat, election from, to, RPC, lease
          grace=500                                       | 125 1000 1250 1000 1000
          ceiling=1000                                    | 125 1000 1250 1000 1000
          ceiling=999                                     | 50 150 300 150 150
          ceiling=9000 heartbeat=50                       | 50 150 300 150 150
          preset=SHARED                                   | 150 500 1000 500 500
          preset=WIDE                                     | 500 2000 4000 2000 2000
          heartbeat=100                                   | 100 300 600 300 300
          heartbeat=20                                    | 20 150 300 150 150
          election=900-1500                               | 300 900 1500 900 900
          election=60-120                                 | 20 60 120 60 60
          lease=600                                       | 200 600 1200 600 600
          lease=60                                        | 20 150 300 150 60
          rpc=300                                         | 100 300 600 300 300
          preset=SHARED heartbeat=120 election=900-1800   | 120 900 1800 900 900
          election=900-1800 heartbeat=120 preset=SHARED   | 120 900 1800 900 900
          """)
  @DisplayName(
      "The builder applies explicit timing settings in any order, and derives the remaining"
          + " durations from the explicit settings")
  void followed(String set, String expected) {
    ElectionSettings settings = builder(set).settings();
    Timing timing = settings.timing();
    assertEquals(
        expected,
        Stream.of(
                timing.heartbeatInterval(),
                timing.minElectionTimeout(),
                timing.maxElectionTimeout(),
                timing.rpcTimeout(),
                settings.lease().promise())
            .map(time -> "" + time.toMillis())
            .collect(Collectors.joining(" ")));
  }

  @ParameterizedTest
  @CsvSource({
    "close=3000 grace=2000, 2000, 3000",
    "grace=2000, 2000, 3000",
    "close=1000, 666, 1000",
    "grace=500 close=900, 500, 900"
  })
  @DisplayName("If only one of taskGrace and closeTimeout is set, the other is derived from it")
  void handOver(String set, long grace, long close) {
    ElectionSettings.HandOver handOver = builder(set).settings().handOver();
    assertEquals(grace, handOver.taskGrace().toMillis());
    assertEquals(close, handOver.closeTimeout().toMillis());
  }

  @ParameterizedTest
  @CsvSource({"0", "3600001", "9223372036854775807"})
  @DisplayName(
      "An out-of-range heartbeat interval causes exactly one error, because other durations"
          + " are not derived from the invalid value")
  void absurd(String millis) {
    assertEquals(
        List.of("heartbeatInterval"),
        builder("heartbeat=" + millis).settings().faults().stream().map(Fault::setting).toList());
  }

  @ParameterizedTest
  @CsvSource({"0", "-5", "9223372036854775"})
  @DisplayName(
      "A Timing with zero, negative or huge durations causes configuration errors instead of an"
          + " exception")
  void absurdBase(long seconds) {
    Duration time = Duration.ofSeconds(seconds);
    ElectionBuilder builder = Election.builder("a").timing(new Timing(time, time, time, time));
    assertEquals(
        "minElectionTimeout",
        builder.heartbeatInterval(Duration.ofMillis(120)).settings().faults().get(0).setting());
  }

  @Test
  @DisplayName(
      "If the heartbeat interval is too long to derive valid timeouts, the first error"
          + " refers to the heartbeat interval")
  void tooLongToFollow() {
    assertEquals(
        "heartbeatInterval is 3600s; expected at most half of minElectionTimeout (1800s), so that"
            + " one lost heartbeat does not cause an election",
        builder("heartbeat=3600000").settings().faults().get(0).toString());
  }

  @Test
  @DisplayName(
      "The settings stay valid if only one of the heartbeat interval, RPC timeout, lease and"
          + " election timeout is increased")
  void noFault() {
    for (long millis = 50; millis <= 20_000; millis = millis * 3 / 2) {
      for (String set : List.of("heartbeat=%d", "rpc=%d", "lease=%d", "election=%d-20001")) {
        assertEquals(List.of(), builder(set.formatted(millis)).settings().faults(), set + millis);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # set                      | ceiling
          grace=500 close=3000       | 2000
          preset=SHARED              | 500
          heartbeat=50               | 150
          election=150-300           | 150
          rpc=150                    | 150
          lease=600                  | 600
          ceiling=150                | 150
          ceiling=9000               | 9000
          preset=SHARED ceiling=9000 | 9000
          ceiling=9000 lease=600     | 9000
          """)
  @DisplayName(
      "An explicit timing setting disables the automatic lengthening of timeouts, unless"
          + " stretchUpTo() is also called")
  void ceiling(String settings, long millis) {
    assertEquals(Duration.ofMillis(millis), builder(settings).stretchUpTo());
  }

  @ParameterizedTest
  @CsvSource({"grace=500, 300, false", "grace=500, 299, true", "preset=SHARED, 999, true"})
  @DisplayName(
      "With the default timing, the builder accepts the same yieldAfter durations as with the"
          + " preset Timing.LOCAL")
  void yieldAfter(String set, long millis, boolean refused) {
    Faults faults = new Faults();
    builder(set).yieldAfter(Duration.ofMillis(millis)).plan(new Providers(), faults);
    assertEquals(refused, faults.all().stream().anyMatch(f -> f.setting().equals("yieldAfter")));
  }

  @Test
  @DisplayName(
      "The default timeouts may lengthen automatically, but timeouts that are set by timing() are"
          + " fixed")
  void presetFixesTheTimes() {
    Duration wide = Timing.WIDE.minElectionTimeout();
    Duration local = Timing.LOCAL.minElectionTimeout();
    assertEquals(wide, Election.builder("a").maxClockDrift(0.05).stretchUpTo());
    ElectionBuilder builder = Election.builder("a").timing(Timing.LOCAL);
    assertEquals(local, builder.stretchUpTo());
    assertEquals(wide, builder.stretchUpTo(wide).stretchUpTo());
  }
}
