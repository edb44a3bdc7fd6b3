/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionCounters.Absence;
import io.github.election4j.ElectionCounters.Answers;
import io.github.election4j.ElectionCounters.Defeat;
import io.github.election4j.ElectionCounters.Elections;
import io.github.election4j.ElectionCounters.Events;
import io.github.election4j.ElectionCounters.Gain;
import io.github.election4j.ElectionCounters.Heartbeats;
import io.github.election4j.ElectionCounters.Leaderships;
import io.github.election4j.ElectionCounters.Loss;
import io.github.election4j.ElectionCounters.Messages;
import io.github.election4j.ElectionCounters.Refusal;
import io.github.election4j.ElectionCounters.Writes;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.internal.report.MemberReport;
import io.github.election4j.spi.Evidence;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.WireLimits;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("NamedCounters")
class NamedCountersTest {

  private static final String BY_NAME =
      """
      elections-begun 1, elections-won 2, elections-lost-timed-out 3, \
      votes-granted 4, votes-refused-stale-term 5, pre-votes-granted 6, pre-votes-refused-leader-alive 7, \
      leaderships-gained-handed-over 8, leaderships-lost-lease-ended 9, \
      without-leader-now-micros 10, without-leader-longest-micros 11, without-leader-total-micros 12, \
      heartbeats-sent 13, heartbeats-answered 14, heartbeats-late 15, heartbeats-failed 16, \
      writes 17, writes-mean-micros 18, writes-worst-micros 19, events-waiting 20, events-left-out 21, \
      task-failures 27, task-failing 1, task-hanging 0, task-runs-cut-short 28, \
      evidence-connect-refused 24, refused-no-member 22, refused-replies-other-disk 23, \
      over-limit-x 25\
      """;

  private static final MemberReport.Times TIMES = MemberReport.Times.of(Timing.SHARED, micros(26));

  private static NamedCounters named(ElectionCounters counters) {
    return NamedCounters.of(counters, new TaskStatus(27, true, false, Optional.empty()), 28);
  }

  private static Duration micros(long count) {
    return Duration.ofNanos(count * 1_000);
  }

  private static String text(Map<String, Long> numbers) {
    return numbers.entrySet().stream()
        .map(each -> each.getKey() + " " + each.getValue())
        .collect(Collectors.joining(", "));
  }

  private static ElectionCounters each(Map<String, Long> transport) {
    return new ElectionCounters(
        new Elections(
            1,
            2,
            Map.of(Defeat.TIMED_OUT, 3L),
            new Answers(4, Map.of(Verdict.STALE_TERM, 5L)),
            new Answers(6, Map.of(Verdict.LEADER_ALIVE, 7L))),
        new Leaderships(
            Map.of(Gain.HANDED_OVER, 8L),
            Map.of(Loss.LEASE_ENDED, 9L),
            new Absence(micros(10), micros(11), micros(12))),
        new Heartbeats(13, 14, 15, 16),
        new Messages(
            Map.of(Refusal.NO_MEMBER, 22L),
            Map.of(Refusal.OTHER_DISK, 23L),
            Map.of(Evidence.CONNECT_REFUSED, 24L),
            transport),
        new Writes(17, micros(18), micros(19)),
        new Events(20, 21));
  }

  @Test
  @DisplayName("NamedCounters.byName() returns each counter under its documented name")
  void byName() {
    assertEquals(BY_NAME, text(named(each(Map.of("over-limit-x", 25L))).byName()));
  }

  @Test
  @DisplayName(
      "NamedCounters.byPath() returns each counter under a dotted path, such as tasks.failures")
  void byPath() throws ReflectiveOperationException {
    ElectionCounters counters = each(Map.of("over-limit-x", 25L));
    Map<String, Double> expected =
        new HashMap<>(
            Map.of(
                "tasks.failures",
                27.0,
                "tasks.failing",
                1.0,
                "tasks.hanging",
                0.0,
                "tasks.runsCutShort",
                28.0));
    collect("", counters, expected);
    assertEquals(expected, named(counters).byPath());
  }

  private static void collect(String path, Object value, Map<String, Double> numbers)
      throws ReflectiveOperationException {
    switch (value) {
      case Record parts -> {
        for (RecordComponent part : parts.getClass().getRecordComponents()) {
          collect(path + "." + part.getName(), part.getAccessor().invoke(parts), numbers);
        }
      }
      case Map<?, ?> kinds -> {
        for (Map.Entry<?, ?> kind : kinds.entrySet()) {
          collect(path + "." + kind.getKey(), kind.getValue(), numbers);
        }
      }
      case Duration time -> numbers.put(path.substring(1), time.toNanos() / 1e9);
      default -> numbers.put(path.substring(1), ((Number) value).doubleValue());
    }
  }

  @Test
  @DisplayName(
      "NamedCounters.with() adds a counter to both byName() and byPath(), and refuses an invalid"
          + " name or a negative value")
  void further() {
    NamedCounters more = named(each(Map.of())).with("further", 3);
    assertEquals(3, more.byName().get("further"));
    assertEquals(3.0, more.byPath().get("further"));
    assertThrows(IllegalArgumentException.class, () -> more.with("no name", 1));
    assertThrows(IllegalArgumentException.class, () -> more.with("negative", -1));
  }

  @Test
  @DisplayName(
      "NamedCounters omits a transport's counter if the value is negative, or if the name is"
          + " invalid or reserved")
  void customTransport() {
    assertEquals(
        named(each(Map.of())).byName(),
        named(each(Map.of("no name", 1L, "x", -1L, "writes", 99L))).byName());
  }

  @Test
  @DisplayName(
      "A MemberReport is encoded with the keys of the wire format, and is decoded to the"
          + " original values")
  void report() {
    Map<String, Long> sent =
        new MemberReport(
                Map.of("writes", 1L),
                Optional.of(TIMES),
                List.of("task-hangs"),
                List.of("minority-bootstrap"))
            .encode(Integer.MAX_VALUE);
    assertEquals(
        "writes 1, heartbeat-interval-micros 150000, election-timeout-min-micros 500000,"
            + " election-timeout-max-micros 1000000, rpc-timeout-micros 500000,"
            + " lease-promise-micros 26, not-eligible-task-hangs 1, caution-minority-bootstrap 1",
        text(sent));
    MemberReport received = MemberReport.decode(sent);
    assertEquals(Map.of("writes", 1L), received.counters());
    assertEquals(Optional.of(TIMES), received.times());
    assertEquals(List.of("task-hangs"), received.ineligibility());
    assertEquals(List.of("minority-bootstrap"), received.cautions());
    assertEquals(Optional.empty(), MemberReport.decode(Map.of("writes", 1L)).times());
  }

  @Test
  @DisplayName(
      "A MemberReport omits counters whose names begin with the reserved prefixes 'not-eligible-'"
          + " or 'caution-'")
  void forged() {
    assertEquals(
        Map.of(),
        new MemberReport(
                Map.of("not-eligible-x", 1L, "caution-x", 1L),
                Optional.empty(),
                List.of(),
                List.of())
            .encode(Integer.MAX_VALUE));
  }

  private static <K extends Enum<K>> Map<K, Long> all(Class<K> type) {
    Map<K, Long> counts = new EnumMap<>(type);
    for (K kind : type.getEnumConstants()) {
      counts.put(kind, 1L);
    }
    return counts;
  }

  @Test
  @DisplayName(
      "A MemberReport that exceeds MAX_COUNTERS drops counters, but keeps the member's"
          + " warnings and ineligibility reasons")
  void fits() {
    Map<String, Long> transport = new LinkedHashMap<>();
    for (int name = 0; name < 2 * WireLimits.MAX_COUNTERS; name++) {
      transport.put("of-transport-" + name, 1L);
    }
    Answers answers = new Answers(1, all(Verdict.class));
    ElectionCounters some = each(transport);
    ElectionCounters counters =
        new ElectionCounters(
            new Elections(1, 1, all(Defeat.class), answers, answers),
            new Leaderships(all(Gain.class), all(Loss.class), some.leaderships().absence()),
            some.heartbeats(),
            new Messages(all(Refusal.class), all(Refusal.class), all(Evidence.class), transport),
            some.writes(),
            some.events());
    Map<String, Long> sent =
        new MemberReport(
                named(counters).byName(), Optional.of(TIMES), List.of("task-hangs"), List.of("x"))
            .encode(Integer.MAX_VALUE);
    assertEquals(WireLimits.MAX_COUNTERS, sent.size());
    assertTrue(sent.containsKey("of-transport-20"), sent::toString);
    assertEquals(List.of("task-hangs"), MemberReport.decode(sent).ineligibility());
    assertEquals(List.of("x"), MemberReport.decode(sent).cautions());
  }
}
