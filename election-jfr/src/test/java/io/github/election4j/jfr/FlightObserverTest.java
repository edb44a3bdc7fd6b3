/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jfr;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.spi.Observation;
import io.github.election4j.spi.Observation.Activity;
import io.github.election4j.spi.Observation.Begun;
import io.github.election4j.spi.Observation.Happened;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import io.github.election4j.wire.Verdict;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import jdk.jfr.EventType;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Recording;
import jdk.jfr.SettingDescriptor;
import jdk.jfr.ValueDescriptor;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("JDK Flight Recorder events")
class FlightObserverTest {

  private static final Path MODULE_COMMENT = Path.of("src/main/java/module-info.java");
  private static final Duration BOUND = Duration.ofSeconds(20);
  private static final Duration TOOK = Duration.ofMillis(7);

  private static final List<Observation> OBSERVATIONS =
      List.of(
          new Happened(new ElectionEvent.Started(1, Role.FOLLOWER)),
          new Happened(
              new ElectionEvent.RoleChanged(1, Role.FOLLOWER, Role.PRE_CANDIDATE, "silence")),
          new Begun(1, Activity.CAMPAIGN),
          new Begun(1, Activity.WRITE),
          new Observation.WriteEnded(2, true, TOOK),
          new Observation.CampaignEnded(2, true, "votes", TOOK),
          new Happened(new ElectionEvent.LeaderElected(2, Optional.of(new Leader("a", "h:1", 2)))),
          new Happened(new ElectionEvent.LeadershipGained(2)),
          new Happened(
              new ElectionEvent.MembersChanged(
                  2, "2.3", List.of(Member.of("a", "h:1"), Member.of("b", "h:2")))),
          new Happened(new ElectionEvent.MembersConfirmed(2, "2.3")),
          new Observation.AnswerLate(2, "b", TOOK),
          new Happened(new ElectionEvent.LeadershipLost(2, "resigned")),
          new Happened(new ElectionEvent.TaskOverrun(2, TOOK)),
          new Begun(2, Activity.HAND_OVER),
          new Observation.HandOverEnded(2, true, "to b", TOOK),
          new Observation.HeartbeatLate(3, "b", TOOK),
          new Observation.RequestRefused(3, "x", "h:9", Optional.of(Verdict.NOT_A_MEMBER)),
          new Observation.RequestRefused(3, "x", "h:9", Optional.empty()),
          new Happened(new ElectionEvent.Warning(3, "see to it")),
          new Observation.LeftOut(3, 42),
          new Happened(new ElectionEvent.Stopped(3, Optional.of("disk full"))));

  private static final List<String> EVENTS =
      List.of(
          "RoleChange: a of g, 1, FOLLOWER, PRE_CANDIDATE, silence",
          "ForcedWrite: a of g, 2, true, 7000000",
          "Campaign: a of g, 2, true, votes, 7000000",
          "LeaderChange: a of g, 2, a",
          "MembersChange: a of g, 2, 2.3, a, b",
          "LateAnswer: a of g, 2, b, 7000000",
          "Leadership: a of g, 2, resigned, 4000000",
          "Warning: a of g, 2, A task is still running 7 ms after its leadership ended",
          "HandOver: a of g, 2, true, to b, 7000000",
          "LateHeartbeat: a of g, 3, b, 7000000",
          "RefusedRequest: a of g, 3, x, h:9, NOT_A_MEMBER",
          "RefusedRequest: a of g, 3, x, h:9, OTHER_SPEAKER",
          "Warning: a of g, 3, see to it",
          "LeftOut: a of g, 3, 42",
          "Stop: a of g, 3, disk full");

  private static final String PREFIX = "io.github.election4j.";

  @TempDir private Path folder;

  private final FlightObserver observer =
      new FlightObserver(new RecordedMember("g", "a"), () -> Timing.SHARED, () -> 4);

  @AfterEach
  void close() {
    observer.close();
  }

  @Test
  @DisplayName(
      "A JFR recording samples the current timeouts of each member until the member is closed")
  void timing() throws IOException {
    FlightObserver other =
        new FlightObserver(new RecordedMember("g", "b"), () -> Timing.LOCAL, () -> 5);
    try {
      assertEquals(
          Set.of(
              "Timing: a of g, 4, 150000000, 500000000, 1000000000, 500000000",
              "Timing: b of g, 5, 50000000, 150000000, 300000000, 150000000"),
          sampled());
    } finally {
      other.close();
    }
    assertEquals(1, sampled().size());
  }

  private Set<String> sampled() throws IOException {
    Path file = folder.resolve("timing.jfr");
    try (Recording recording = new Recording()) {
      recording.enable(TimingEvent.class).with("period", "beginChunk");
      recording.start();
      recording.stop();
      recording.dump(file);
    }
    return RecordingFile.readAllEvents(file).stream()
        .filter(event -> event.getEventType().getName().startsWith(PREFIX))
        .map(FlightObserverTest::words)
        .collect(Collectors.toSet());
  }

  /** All of our events meanwhile, the short ones too, in the order of their ends. */
  private List<RecordedEvent> record(Executable work) throws Throwable {
    Path file = folder.resolve("recording.jfr");
    try (Recording recording = new Recording()) {
      recording.enable(FlightObserver.ForcedWriteEvent.class).withoutThreshold();
      recording.disable(TimingEvent.class);
      recording.start();
      work.execute();
      recording.stop();
      recording.dump(file);
    }
    return RecordingFile.readAllEvents(file).stream()
        .filter(event -> event.getEventType().getName().startsWith(PREFIX))
        .toList();
  }

  private static String nameOf(RecordedEvent event) {
    return event.getEventType().getName().substring(PREFIX.length());
  }

  /** One each millisecond. */
  private void observeAll() {
    Instant at = Instant.EPOCH;
    for (Observation observation : OBSERVATIONS) {
      observer.observe(at, observation);
      at = at.plusMillis(1);
    }
  }

  @Test
  @DisplayName(
      "FlightObserver records each observation of a member as a JFR event with the same values")
  void eachObservation() throws Throwable {
    List<RecordedEvent> events = record(this::observeAll);
    assertEquals(EVENTS, events.stream().map(FlightObserverTest::words).toList());
    for (RecordedEvent event : events) {
      assertEquals(null, event.getStackTrace());
      assertTrue(!nameOf(event).equals("Leadership") || event.getDuration().isPositive());
    }
  }

  @Test
  @DisplayName(
      "A leadership's JFR event contains the full duration, even if the leadership began before"
          + " the recording started")
  void begunBefore() throws Throwable {
    observer.observe(Instant.EPOCH, new Happened(new ElectionEvent.LeadershipGained(2)));
    Instant next = Instant.EPOCH.plus(Duration.ofDays(1));
    List<RecordedEvent> events =
        record(() ->
            observer.observe(next, new Happened(new ElectionEvent.LeadershipLost(2, "resigned"))));
    assertEquals(Duration.ofDays(1), events.getFirst().getDuration("took"));
  }

  private static String words(RecordedEvent event) {
    return "%s: %s of %s, %s"
        .formatted(
            nameOf(event),
            event.getString("member"),
            event.getString("group"),
            own(event.getEventType()).stream()
                .map(field -> Objects.toString(event.getValue(field.getName())))
                .collect(Collectors.joining(", ", event.getLong("term") + ", ", "")));
  }

  /** The fields that not all events have, in the order of their declaration. */
  private static List<ValueDescriptor> own(EventType type) {
    List<String> common =
        List.of("startTime", "duration", "eventThread", "stackTrace", "group", "member", "term");
    return type.getFields().stream().filter(field -> !common.contains(field.getName())).toList();
  }

  @Test
  @DisplayName(
      "The JFR event types match events.txt, including their descriptions, fields and thresholds")
  void events() throws IOException {
    observeAll();
    // A recording does not say what the thresholds are by default; the recorder does.
    Set<String> rows =
        FlightRecorder.getFlightRecorder().getEventTypes().stream()
            .filter(type -> type.getName().startsWith(PREFIX))
            .map(FlightObserverTest::row)
            .collect(Collectors.toSet());
    assertEquals(Set.copyOf(Files.readAllLines(Path.of("src/test/resources/events.txt"))), rows);
  }

  private static String row(EventType type) {
    String threshold =
        type.getSettingDescriptors().stream()
            .filter(setting -> setting.getName().equals("threshold"))
            .map(SettingDescriptor::getDefaultValue)
            .filter(value -> !value.startsWith("0 "))
            .findFirst()
            .orElse("none");
    return "%s | %s | %s | %s"
        .formatted(
            type.getName(),
            type.getDescription(),
            own(type).stream().map(ValueDescriptor::getName).collect(Collectors.joining(", ")),
            threshold);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "With election-jfr added, JFR records a cluster's events, and the documented jfr commands"
          + " print the events")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
  void cluster() throws Throwable {
    AtomicReference<Leader> former = new AtomicReference<>();
    Set<String> names =
        record(
                () -> {
                  try (InMemoryCluster cluster =
                      InMemoryCluster.builder()
                          .members(3)
                          .each((id, member) ->
                              member
                                  .heartbeatInterval(Duration.ofMillis(500))
                                  .electionTimeout(Duration.ofSeconds(6), Duration.ofSeconds(7))
                                  .taskGrace(BOUND))
                          .start()) {
                    former.set(cluster.awaitLeader(BOUND));
                    assertNotNull(cluster.member(former.get().id()).resign(BOUND));
                  }
                })
            .stream()
            .map(FlightObserverTest::nameOf)
            .collect(Collectors.toSet());
    assertTrue(
        names.containsAll(
            Set.of("Campaign", "ForcedWrite", "HandOver", "Leadership", "RoleChange", "Stop")),
        names::toString);
    String described = run(shown("(?m)jfr metadata .*$"));
    assertTrue(described.contains("@Name(\"io.github.election4j.HandOver\")"), described);
    String printed = run(shown("(?m)jfr print .*$"));
    assertTrue(printed.contains("io.github.election4j.HandOver {"), printed);
    assertTrue(printed.contains("member = \"%s\"".formatted(former.get().id())), printed);
    String option = shown("-XX:StartFlightRecording:\\S*#threshold\\S*?(?=})");
    String said = run("java '%s' -version".formatted(option));
    assertTrue(said.contains("Started recording") && !said.contains("doesn't exist"), said);
  }

  private static String shown(String words) throws IOException {
    Matcher found = Pattern.compile(words).matcher(Files.readString(MODULE_COMMENT));
    assertTrue(found.find(), () -> "the module comment does not show " + words);
    return found.group();
  }

  private String run(String line) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-eu", "-c", line).redirectErrorStream(true);
    String tools = Path.of(System.getProperty("java.home"), "bin").toString();
    builder.environment().merge("PATH", tools, (path, first) -> first + File.pathSeparator + path);
    Process process = builder.directory(folder.toFile()).start();
    try (InputStream output = process.getInputStream()) {
      String said = new String(output.readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, process.waitFor(), said);
      return said;
    } finally {
      process.destroyForcibly();
    }
  }
}
