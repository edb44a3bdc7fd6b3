/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Activation;
import io.github.election4j.ElectionCounters.Writes;
import io.github.election4j.ElectionSettings;
import io.github.election4j.ElectionSettings.Lease;
import io.github.election4j.ElectionSettings.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Of what takes long,")
class LatencyWarningsTest {

  private long now;
  private final List<String> warnings = new ArrayList<>();
  private final LatencyWarnings lateness =
      new LatencyWarnings(ElectionSettings.DEFAULTS, () -> now, warnings::add);

  private void haveStarted() {
    assertEquals(Optional.empty(), warned(() -> lateness.onTimerLate(millis(900))));
    assertEquals(Optional.empty(), warned(() -> lateness.onReplyLate("b", millis(900))));
    assertEquals(Optional.empty(), warned(() -> lateness.onReplyLate("c", millis(900))));
    now += LatencyWarnings.START_NANOS + 1;
  }

  private Optional<String> warned(Runnable delay) {
    warnings.clear();
    delay.run();
    return warnings.stream().findFirst();
  }

  private static long millis(long millis) {
    return Duration.ofMillis(millis).toNanos();
  }

  @Test
  @DisplayName("a wake-up is nobody's concern while a lease bears it")
  void bearable() {
    assertEquals(Optional.empty(), warned(() -> lateness.onTimerLate(millis(72))));
  }

  @Test
  @DisplayName("a wake-up may be late in a start, of this member or of a peer")
  void start() {
    haveStarted();
    assertEquals(
        Optional.empty(), warned(() -> lateness.onReplyLate("d", millis(900))), "it starts now");
    now += LatencyWarnings.FORGET_AFTER_NANOS;
    assertEquals(
        Optional.empty(), warned(() -> lateness.onReplyLate("b", millis(900))), "it starts again");
  }

  @Test
  @DisplayName("a wake-up is warned of with figures, and the preset that would bear twice as much")
  void late() {
    haveStarted();
    assertEquals(
        Optional.of(
            "a timer of this member woke up 90 ms late; expected at most 72 ms, or a leader loses"
                + " its lease; see what keeps the process from running (a busy or paused machine,"
                + " a limit on its processor time, garbage collection), or use timing(SHARED),"
                + " election after 500 to 1000 ms, on all members"),
        warned(() -> lateness.onTimerLate(millis(90))));
    assertTrue(
        warned(() -> lateness.onTimerLate(millis(400))).orElseThrow().contains("timing(WIDE)"));
  }

  @Test
  @DisplayName("a wake-up is one of the timer, or of an answer, each warned of by itself")
  void answers() {
    haveStarted();
    assertEquals(Optional.empty(), warned(() -> lateness.onReplyLate("b", millis(72))));
    assertTrue(warned(() -> lateness.onTimerLate(millis(90))).isPresent());
    assertEquals(
        Optional.of(
            "'b' answered after 90 ms; expected at most 72 ms, or a leader loses its lease; see to"
                + " the network, and to the machine and the disk of that member, or use"
                + " timing(SHARED), election after 500 to 1000 ms, on all members"),
        warned(() -> lateness.onReplyLate("b", millis(90))));
    assertEquals(Optional.empty(), warned(() -> lateness.onReplyLate("c", millis(90))));
  }

  @Test
  @DisplayName("a wake-up is warned of once, and again when it has got worse by half")
  void onlyWhenWorse() {
    haveStarted();
    assertTrue(warned(() -> lateness.onTimerLate(millis(100))).isPresent());
    assertEquals(Optional.empty(), warned(() -> lateness.onTimerLate(millis(149))));
    assertTrue(warned(() -> lateness.onTimerLate(millis(150))).isPresent());
  }

  @Test
  @DisplayName("the advised timing bears twice the delay, and keeps all rules")
  void advice() {
    for (long next = 73; next < 20_000; next = next * 3 / 2) {
      long late = next;
      now = 0;
      LatencyWarnings fresh =
          new LatencyWarnings(ElectionSettings.DEFAULTS, () -> now, warnings::add);
      assertEquals(Optional.empty(), warned(() -> fresh.onTimerLate(millis(late))));
      now += LatencyWarnings.START_NANOS + 1;
      ElectionSettings advice =
          advised(
              ElectionSettings.DEFAULTS,
              warned(() -> fresh.onTimerLate(millis(late))).orElseThrow());
      assertEquals(List.of(), advice.faults());
      // A preset says nothing of the lease, which is then as long as the shortest timeout.
      assertTrue(
          LatencyWarnings.toleratedLateness(advice).toMillis() * 4 / 3 >= 2 * late,
          advice::toString);
    }
  }

  /** The settings that a warning names, with all its times or as a preset. */
  private static ElectionSettings advised(ElectionSettings settings, String warning) {
    Matcher times =
        Pattern.compile(
                "electionTimeout\\((\\d+) ms, (\\d+) ms\\), heartbeatInterval\\((\\d+) ms\\),"
                    + " lease\\((\\d+) ms\\)")
            .matcher(warning);
    boolean preset = !times.find();
    Timing named = warning.contains("timing(WIDE)") ? Timing.WIDE : Timing.SHARED;
    Timing timing =
        preset ? named : new Timing(time(times, 3), time(times, 1), time(times, 2), time(times, 1));
    Duration lease = preset ? named.minElectionTimeout() : time(times, 4);
    return settings
        .withTiming(timing)
        .withLease(
            new Lease(lease, settings.lease().maxClockDrift(), settings.lease().activation()));
  }

  private static Duration time(Matcher times, int group) {
    return Duration.ofMillis(Long.parseLong(times.group(group)));
  }

  private final LatencyWarnings writes = started(ElectionSettings.DEFAULTS);

  private LatencyWarnings started(ElectionSettings settings) {
    LatencyWarnings latency = new LatencyWarnings(settings, () -> now, warnings::add);
    now += LatencyWarnings.START_NANOS + 1;
    return latency;
  }

  @Test
  @DisplayName("a write may be slow while the member starts, and not afterwards")
  void writesOfStart() {
    LatencyWarnings fresh =
        new LatencyWarnings(ElectionSettings.DEFAULTS, () -> now, warnings::add);
    assertEquals(Optional.empty(), warned(() -> fresh.onWriteEnded(millis(900))));
    assertEquals(Optional.empty(), warned(() -> fresh.onWritePending(millis(900))));
    now += LatencyWarnings.START_NANOS + 1;
    assertTrue(warned(() -> fresh.onWriteEnded(millis(200))).isPresent());
  }

  @Test
  @DisplayName("a write is nobody's concern while it takes less than an election")
  void quickWrite() {
    assertEquals(Optional.empty(), warned(() -> writes.onWriteEnded(millis(150))));
    assertEquals(Optional.empty(), warned(() -> writes.onWritePending(millis(150))));
  }

  @Test
  @DisplayName("a write is warned of with figures, and with the timing that would do")
  void slowWrite() {
    assertEquals(Optional.empty(), warned(() -> writes.onWriteEnded(millis(10))));
    assertEquals(
        Optional.of(
            "a forced write took 210 ms (in the mean 110 ms); expected less than the shortest"
                + " election timeout of 150 ms, or elections take several attempts or do not end;"
                + " see to the disk, or use timing(SHARED), election after 500 to 1000 ms, on all"
                + " members"),
        warned(() -> writes.onWriteEnded(millis(210))));
    assertEquals(new Writes(2, Duration.ofMillis(110), Duration.ofMillis(210)), writes.writes());
  }

  @Test
  @DisplayName("a write is answered with times of one's own where no preset would do")
  void slowerThanAllPresets() {
    assertTrue(
        warned(() -> writes.onWriteEnded(millis(3_000)))
            .orElseThrow()
            .endsWith(
                "or use electionTimeout(6150 ms, 12300 ms), heartbeatInterval(2050 ms), lease(6150"
                    + " ms) on all members"));
  }

  @Test
  @DisplayName("a write is warned of once, and again when it has got worse by half")
  void writesOnlyWhenWorse() {
    assertTrue(warned(() -> writes.onWriteEnded(millis(200))).isPresent());
    assertEquals(Optional.empty(), warned(() -> writes.onWriteEnded(millis(200))));
    assertEquals(Optional.empty(), warned(() -> writes.onWriteEnded(millis(299))));
    assertTrue(warned(() -> writes.onWriteEnded(millis(300))).isPresent());
    assertEquals(Optional.empty(), warned(() -> writes.onWriteEnded(millis(449))));
    assertTrue(
        warned(() -> writes.onWritePending(millis(450))).orElseThrow().contains("has not ended"));
  }

  @Test
  @DisplayName("a write of any length has a timing that would do, which keeps all rules")
  void adviceForWrites() {
    SplittableRandom random = new SplittableRandom(7);
    for (int attempt = 0; attempt < 20_000; attempt++) {
      ElectionSettings settings = drawn(random);
      long write = random.nextLong(1, 20_000);
      LatencyWarnings latency = started(settings);
      Optional<String> warning = warned(() -> latency.onWriteEnded(millis(write)));
      if (!settings.faults().isEmpty() || warning.isEmpty()) {
        continue;
      }
      ElectionSettings advice = advised(settings, warning.get());
      assertEquals(List.of(), advice.faults(), () -> settings + ": " + warning);
      assertTrue(advice.timing().minElectionTimeout().toMillis() >= 2 * write, warning::toString);
    }
  }

  private static ElectionSettings drawn(SplittableRandom random) {
    long shortest = random.nextLong(2, 2_000);
    return ElectionSettings.DEFAULTS
        .withTiming(
            new Timing(
                Duration.ofMillis(random.nextLong(1, shortest / 2 + 1)),
                Duration.ofMillis(shortest),
                Duration.ofMillis(shortest + random.nextLong(1, 2 * shortest)),
                Duration.ofMillis(random.nextLong(1, shortest + 1))))
        .withLease(
            new Lease(
                Duration.ofMillis(random.nextLong(1, shortest + 1)),
                random.nextDouble(0.2),
                Activation.WHEN_EXCLUSIVE));
  }
}
