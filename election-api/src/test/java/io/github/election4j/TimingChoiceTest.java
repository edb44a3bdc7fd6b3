/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.ElectionSettings.Timing;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The timing that the builder derives from its settings")
class TimingChoiceTest {

  private static final Map<String, Timing> PRESETS =
      Map.of("LOCAL", Timing.LOCAL, "SHARED", Timing.SHARED, "WIDE", Timing.WIDE);

  private static final List<String> DEFAULTS =
      List.of("heartbeat=125", "election=1000-1250", "rpc=1000", "lease=1000", "ceiling=2000");

  /** Returns a builder with the given settings, applied in order. Times are in milliseconds. */
  private static ElectionBuilder builder(String settings) {
    ElectionBuilder builder = Election.builder("a");
    for (String setting : settings.split(" ")) {
      String[] parts = setting.split("[=-]", 3);
      if (parts[0].equals("preset")) {
        builder.timing(Objects.requireNonNull(PRESETS.get(parts[1])));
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
          ceiling=500                                     | 125 500 625 500 500
          ceiling=150                                     | 50 150 187 150 150
          ceiling=9000 heartbeat=50                       | 50 1000 1250 1000 1000
          heartbeat=50                                    | 50 1000 1250 1000 1000
          heartbeat=125                                   | 125 1000 1250 1000 1000
          heartbeat=400                                   | 400 1200 1500 1200 1200
          rpc=100                                         | 125 1000 1250 100 1000
          rpc=3000                                        | 125 3000 3750 3000 3000
          lease=150                                       | 50 150 187 150 150
          lease=150 ceiling=2000                          | 50 150 187 150 150
          lease=150 election=1000-1250                    | 50 1000 1250 1000 150
          lease=5000                                      | 125 5000 6250 5000 5000
          election=900-1500                               | 125 900 1500 900 900
          election=60-120                                 | 20 60 120 60 60
          preset=LOCAL                                    | 50 150 300 150 150
          preset=SHARED                                   | 150 500 1000 500 500
          preset=WIDE                                     | 500 2000 4000 2000 2000
          preset=LOCAL ceiling=999                        | 50 150 300 150 150
          preset=LOCAL heartbeat=100                      | 100 300 600 300 300
          preset=LOCAL heartbeat=20                       | 20 150 300 150 150
          preset=LOCAL election=900-1500                  | 300 900 1500 900 900
          preset=LOCAL election=60-120                    | 20 60 120 60 60
          preset=LOCAL lease=600                          | 200 600 1200 600 600
          preset=LOCAL lease=60                           | 20 150 300 150 60
          preset=LOCAL rpc=300                            | 100 300 600 300 300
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
        faultsOf(builder("heartbeat=" + millis)).stream().map(Fault::setting).toList());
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
        faultsOf(builder.heartbeatInterval(Duration.ofMillis(120))).get(0).setting());
  }

  @Test
  @DisplayName(
      "If the heartbeat interval is too long to derive valid timeouts, the first error"
          + " refers to the heartbeat interval")
  void tooLongToFollow() {
    assertEquals(
        "heartbeatInterval is 3600s; expected at most half of minElectionTimeout (1800s), so that"
            + " one lost heartbeat does not cause an election",
        faultsOf(builder("heartbeat=3600000")).get(0).toString());
  }

  @Test
  @DisplayName(
      "The settings stay valid if only one of the heartbeat interval, RPC timeout, lease and"
          + " election timeout is increased")
  void noFault() {
    for (long millis = 50; millis <= 20_000; millis = millis * 3 / 2) {
      for (String set : List.of("heartbeat=%d", "rpc=%d", "lease=%d", "election=%d-20001")) {
        assertEquals(List.of(), faultsOf(builder(set.formatted(millis))), set + millis);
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
          preset=LOCAL lease=600     | 600
          heartbeat=50               | 2000
          election=150-300           | 2000
          rpc=150                    | 2000
          lease=600                  | 2000
          lease=5000                 | 5000
          ceiling=150                | 150
          ceiling=9000               | 9000
          preset=SHARED ceiling=9000 | 9000
          ceiling=9000 lease=600     | 9000
          """)
  @DisplayName("Only a preset or stretchUpTo() stops the timeouts from lengthening up to 2 s")
  void ceiling(String settings, long millis) {
    assertEquals(Duration.ofMillis(millis), builder(settings).stretchUpTo());
  }

  @ParameterizedTest
  @CsvSource({
    "grace=500, 300, false",
    "grace=500, 299, true",
    "lease=5000, 300, false",
    "election=60-120, 120, true",
    "election=5000-6000, 300, false",
    "preset=SHARED, 300, false",
    "preset=SHARED, 0, false"
  })
  @DisplayName("yieldAfter is 0 or at least 300 ms, whatever the other times are")
  void yieldAfter(String set, long millis, boolean refused) {
    List<Fault> faults = faultsOf(builder(set).yieldAfter(Duration.ofMillis(millis)));
    assertEquals(refused, faults.stream().anyMatch(f -> f.setting().equals("yieldAfter")));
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

  @Test
  @DisplayName("Setting any of the times to their defaults changes nothing")
  void defaultsChangeNothing() {
    ElectionBuilder untouched = Election.builder("a");
    for (int subset = 1; subset < 1 << DEFAULTS.size(); subset++) {
      String set =
          BitSet.valueOf(new long[] {subset}).stream()
              .mapToObj(DEFAULTS::get)
              .collect(Collectors.joining(" "));

      assertEquals(untouched.settings(), builder(set).settings(), set);
      assertEquals(untouched.stretchUpTo(), builder(set).stretchUpTo(), set);
    }
  }

  @Test
  @DisplayName("Times that are valid with the preset LOCAL are also valid without a preset")
  void needsNoPreset() {
    SplittableRandom random = new SplittableRandom(1);
    int valid = 0;
    for (int run = 0; run < 3_000; run++) {
      String set = randomTimes(random);
      Duration yieldAfter = Duration.ofMillis(random.nextBoolean() ? 0 : randomMillis(random));
      if (faultsOf(builder(set + " preset=LOCAL").yieldAfter(yieldAfter)).isEmpty()) {
        valid++;
        assertEquals(List.of(), faultsOf(builder(set).yieldAfter(yieldAfter)), set);
      }
    }
    assertTrue(valid > 500, valid + " valid combinations");
  }

  private static String randomTimes(SplittableRandom random) {
    StringJoiner set = new StringJoiner(" ").add("grace=500");
    for (String time :
        List.of("heartbeat=%d", "rpc=%d", "lease=%d", "ceiling=%d", "election=%d-%d")) {
      long millis = randomMillis(random);
      if (random.nextInt(3) == 0) {
        set.add(time.formatted(millis, millis + randomMillis(random)));
      }
    }
    return set.toString();
  }

  /** Returns 1 ms to 1 hour, with the same weight for each order of magnitude. */
  private static long randomMillis(SplittableRandom random) {
    return (long) Math.pow(3_600_000, random.nextDouble());
  }

  /** Returns the errors in the times, without those of the missing members and transport. */
  private static List<Fault> faultsOf(ElectionBuilder builder) {
    Stream<Fault> others =
        assertThrows(ConfigurationException.class, builder::plan).faults().stream()
            .filter(f -> Set.of("yieldAfter", "stretchUpTo").contains(f.setting()));
    return Stream.concat(new SettingsRules(builder.settings()).check().stream(), others).toList();
  }
}
