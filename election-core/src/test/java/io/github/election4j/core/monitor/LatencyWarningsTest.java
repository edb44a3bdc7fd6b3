/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionCounters.Writes;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.testkit.TestSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Warnings about late timers, late replies and slow writes")
class LatencyWarningsTest {

  private static final MachineSettings FIXED = TestSettings.machine(TestSettings.LOCAL);
  private static final String ADAPT =
      "or let the timeouts adapt on all members: remove the timing settings, or set stretch-up-to"
          + " to 1 s.";

  private long now;
  private boolean isPause;
  private final List<String> warnings = new ArrayList<>();
  private final LatencyWarnings lateness =
      new LatencyWarnings(
          FIXED, () -> now, _ -> isPause, (topic, message) -> warnings.add(message));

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
  @DisplayName(
      "A late timer does not cause a warning if the delay is too short to endanger the lease")
  void bearable() {
    assertEquals(Optional.empty(), warned(() -> lateness.onTimerLate(millis(72))));
  }

  @Test
  @DisplayName("A late reply does not cause a warning while the peer is starting or restarting")
  void start() {
    haveStarted();
    assertEquals(
        Optional.empty(), warned(() -> lateness.onReplyLate("d", millis(900))), "it starts now");
    now += LatencyWarnings.FORGET_AFTER_NANOS;
    assertEquals(
        Optional.empty(), warned(() -> lateness.onReplyLate("b", millis(900))), "it starts again");
  }

  @Test
  @DisplayName(
      "The warning about a late timer includes the observed delay, the tolerated delay and the"
          + " setting to change")
  void late() {
    haveStarted();
    assertEquals(
        Optional.of(
            "A timer woke up 90 ms late. A delay above 72 ms can cause a failover. Check for"
                + " a busy or paused machine, a CPU limit or long garbage collections, "
                + ADAPT),
        warned(() -> lateness.onTimerLate(millis(90))));
    assertTrue(warned(() -> lateness.onTimerLate(millis(400))).orElseThrow().endsWith("to 2 s."));
  }

  @Test
  @DisplayName(
      "Late timers and late replies cause separate warnings, but an equally late reply from a"
          + " second peer does not cause a new warning")
  void answers() {
    haveStarted();
    assertEquals(Optional.empty(), warned(() -> lateness.onReplyLate("b", millis(72))));
    assertTrue(warned(() -> lateness.onTimerLate(millis(90))).isPresent());
    assertEquals(
        Optional.of(
            "Member 'b' replied after 90 ms. A delay above 72 ms can cause a failover. Check"
                + " the network and that member's machine and disk, "
                + ADAPT),
        warned(() -> lateness.onReplyLate("b", millis(90))));
    assertEquals(Optional.empty(), warned(() -> lateness.onReplyLate("c", millis(90))));
  }

  @Test
  @DisplayName(
      "After a warning about a late timer, the next warning is logged only when the delay has"
          + " grown by 50 percent")
  void onlyWhenWorse() {
    haveStarted();
    assertTrue(warned(() -> lateness.onTimerLate(millis(100))).isPresent());
    assertEquals(Optional.empty(), warned(() -> lateness.onTimerLate(millis(149))));
    assertTrue(warned(() -> lateness.onTimerLate(millis(150))).isPresent());
  }

  @Test
  @DisplayName(
      "With adaptive timeouts, a delay causes a warning only if it is too long even for the"
          + " maximum timeout")
  void atTheCeiling() {
    LatencyWarnings latency = started(FIXED.stretchingUpTo(millis(2_000)));
    latency.onTimerLate(millis(1_600));
    now += LatencyWarnings.START_NANOS + 1;
    assertEquals(Optional.empty(), warned(() -> latency.onTimerLate(millis(1_356))));
    assertEquals(Optional.empty(), warned(() -> latency.onWriteEnded(millis(2_000))));
    String warning = warned(() -> latency.onTimerLate(millis(1_600))).orElseThrow();
    assertTrue(warning.contains("A delay above 1356 ms"), warning);
    assertTrue(warning.endsWith("or set stretch-up-to to 5 s on all members."), warning);
  }

  @Test
  @DisplayName(
      "A latency warning recommends a maximum timeout that is long enough for twice the observed"
          + " delay")
  void advice() {
    for (long next = 73; next < 20_000; next = next * 3 / 2) {
      long late = millis(next);
      LatencyWarnings fresh = started(FIXED);
      fresh.onTimerLate(late);
      now += LatencyWarnings.START_NANOS + 1;
      MachineSettings advice = advised(FIXED, warned(() -> fresh.onTimerLate(late)).orElseThrow());
      assertTrue(advice.toleratedNanos(advice.maxPromiseNanos()) >= 2 * late, advice::toString);
    }
  }

  private static MachineSettings advised(MachineSettings settings, String warning) {
    Matcher ceiling = Pattern.compile("stretch-up-to to (\\d+) s").matcher(warning);
    assertTrue(ceiling.find(), warning);
    return settings.stretchingUpTo(millis(1_000 * Long.parseLong(ceiling.group(1))));
  }

  private final LatencyWarnings writes = started(FIXED);

  private LatencyWarnings started(MachineSettings settings) {
    LatencyWarnings latency =
        new LatencyWarnings(
            settings, () -> now, _ -> isPause, (topic, message) -> warnings.add(message));
    now += LatencyWarnings.START_NANOS + 1;
    return latency;
  }

  @Test
  @DisplayName("A slow disk write causes a warning only after the member has finished starting")
  void writesOfStart() {
    LatencyWarnings fresh =
        new LatencyWarnings(
            FIXED, () -> now, _ -> isPause, (topic, message) -> warnings.add(message));
    assertEquals(Optional.empty(), warned(() -> fresh.onWriteEnded(millis(900))));
    assertEquals(Optional.empty(), warned(() -> fresh.onWritePending(millis(900))));
    now += LatencyWarnings.START_NANOS + 1;
    assertTrue(warned(() -> fresh.onWriteEnded(millis(200))).isPresent());
  }

  @Test
  @DisplayName(
      "A disk write does not cause a warning if it takes no longer than the minimum election"
          + " timeout")
  void quickWrite() {
    assertEquals(Optional.empty(), warned(() -> writes.onWriteEnded(millis(150))));
    assertEquals(Optional.empty(), warned(() -> writes.onWritePending(millis(150))));
  }

  @Test
  @DisplayName(
      "The warning about a slow disk write includes the write's duration, the average duration and"
          + " the setting to change")
  void slowWrite() {
    assertEquals(Optional.empty(), warned(() -> writes.onWriteEnded(millis(10))));
    assertEquals(
        Optional.of(
            "An fsync took 210 ms (average 110 ms). If it takes longer than the minimum election"
                + " timeout (150 ms), elections are slow or fail. Check the disk, "
                + ADAPT),
        warned(() -> writes.onWriteEnded(millis(210))));
    assertEquals(new Writes(2, Duration.ofMillis(110), Duration.ofMillis(210)), writes.writes());
  }

  @Test
  @DisplayName(
      "If a disk write is too slow for the default maximum timeout, the warning recommends a"
          + " higher maximum")
  void slowerThanTheDefaultCeiling() {
    assertTrue(
        warned(() -> writes.onWriteEnded(millis(3_000)))
            .orElseThrow()
            .endsWith("Check the disk, or set stretch-up-to to 6 s on all members."));
  }

  @Test
  @DisplayName(
      "After a warning about a slow disk write, the next warning is logged only when the duration"
          + " has grown by 50 percent")
  void writesOnlyWhenWorse() {
    assertTrue(warned(() -> writes.onWriteEnded(millis(200))).isPresent());
    assertEquals(Optional.empty(), warned(() -> writes.onWriteEnded(millis(200))));
    assertEquals(Optional.empty(), warned(() -> writes.onWriteEnded(millis(299))));
    assertTrue(warned(() -> writes.onWriteEnded(millis(300))).isPresent());
    assertEquals(Optional.empty(), warned(() -> writes.onWriteEnded(millis(449))));
    assertTrue(
        warned(() -> writes.onWritePending(millis(450)))
            .orElseThrow()
            .contains("is still running"));
  }

  @Test
  @DisplayName("The advice of a longer lease names the section that says how to roll it out")
  void longerLease() {
    String advice =
        warned(() -> lateness.onLeaseLostInPause(millis(2_500), Duration.ofMillis(125)))
            .orElseThrow();

    assertTrue(advice.contains("'Surviving a pause' in the manual's settings.md"), advice);
  }

  @Test
  @DisplayName("A timer, reply or write that is late because of a resumption causes no warning")
  void spansResumption() {
    haveStarted();
    List<Runnable> delays =
        List.of(
            () -> lateness.onTimerLate(millis(3_000)),
            () -> lateness.onReplyLate("b", millis(3_000)),
            () -> lateness.onWritePending(millis(3_000)),
            () -> lateness.onWriteEnded(millis(5_000)));

    isPause = true;
    delays.forEach(delay -> assertEquals(Optional.empty(), warned(delay)));

    isPause = false;
    delays.forEach(delay -> assertTrue(warned(delay).isPresent()));
  }
}
