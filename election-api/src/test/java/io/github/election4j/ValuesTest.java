/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.ElectionCounters.Absence;
import io.github.election4j.ElectionCounters.Answers;
import io.github.election4j.ElectionCounters.Defeat;
import io.github.election4j.ElectionCounters.Elections;
import io.github.election4j.ElectionCounters.Events;
import io.github.election4j.ElectionCounters.Gain;
import io.github.election4j.ElectionCounters.Heartbeats;
import io.github.election4j.ElectionCounters.Leaderships;
import io.github.election4j.ElectionCounters.Messages;
import io.github.election4j.ElectionCounters.Refusal;
import io.github.election4j.ElectionCounters.Writes;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.Verdict;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

@DisplayName("The value classes of the API")
class ValuesTest {

  @Test
  @DisplayName(
      "The value classes of the API reject null with a NullPointerException that contains the"
          + " component name")
  void nullIsRefused() {
    assertNamed("id", () -> Member.of(null, "place-1"));
    assertNamed("address", () -> Member.of("a", null));
    assertNamed("id", () -> new Leader(null, "place-1", 1));
    assertNamed("address", () -> new Leader("a", null, 1));
    assertNamed("rule", () -> new Fault("setting", "value", null));
    assertNamed("leader", () -> new NotLeaderException("message", null));
    assertNamed("leader", () -> new ElectionEvent.LeaderElected(1, null));
    assertNamed("reason", () -> new ElectionEvent.LeadershipLost(1, null));
    assertNamed("to", () -> new ElectionEvent.RoleChanged(1, Role.FOLLOWER, null, "reason"));
    assertNamed("failure", () -> new ElectionEvent.Stopped(1, null));
    assertNamed("leaseRemaining", () -> status("default", null, List.of()));
    assertNamed("group", () -> status(null, Duration.ZERO, List.of()));
  }

  @Test
  @DisplayName("ElectionStatus and MembersChanged make a defensive copy of the member list")
  void listsAreCopied() {
    List<Member> members = new ArrayList<>(List.of(Member.of("a", "place-1")));
    ElectionStatus status = status("default", Duration.ZERO, members);
    ElectionEvent.MembersChanged event = new ElectionEvent.MembersChanged(1, "0.1", members);
    members.clear();
    assertEquals(List.of(Member.of("a", "place-1")), status.members());
    assertEquals(List.of(Member.of("a", "place-1")), event.members());
  }

  @Test
  @DisplayName(
      "The ElectionCounters records copy the maps that they are given, and order the entries"
          + " by enum constant")
  void counters() {
    Map<Refusal, Long> refused = new HashMap<>(Map.of(Refusal.IMPLAUSIBLE, 1L));
    refused.put(Refusal.NO_MEMBER, 2L);
    Messages messages = new Messages(refused, Map.of(), Map.of(), Map.of("connections", 3L));
    refused.clear();
    assertEquals(
        List.of(Refusal.NO_MEMBER, Refusal.IMPLAUSIBLE),
        List.copyOf(messages.refusedRequests().keySet()));
    assertNamed("transport", () -> new Messages(Map.of(), Map.of(), Map.of(), null));
    assertNamed("refused", () -> new Answers(1, null));
  }

  private static final Answers ANSWERS = new Answers(1, Map.of(Verdict.LEADER_ALIVE, 2L));

  private static final ElectionCounters COUNTERS =
      new ElectionCounters(
          new Elections(2, 1, Map.of(Defeat.TIMED_OUT, 1L), ANSWERS, ANSWERS),
          new Leaderships(
              Map.of(Gain.NO_LEADER, 1L),
              Map.of(),
              new Absence(Duration.ZERO, Duration.ZERO, Duration.ZERO)),
          new Heartbeats(3, 2, 0, 1),
          new Messages(Map.of(), Map.of(), Map.of(), Map.of()),
          new Writes(0, Duration.ZERO, Duration.ZERO),
          new Events(0, 0));

  private static ElectionStatus status(
      String group, Duration leaseRemaining, List<Member> members) {
    return new ElectionStatus(
        "a",
        group,
        Role.FOLLOWER,
        3,
        Optional.empty(),
        false,
        leaseRemaining,
        Optional.empty(),
        ConfigurationId.FIRST,
        members,
        List.of(),
        0,
        Optional.empty(),
        COUNTERS,
        Optional.empty());
  }

  @Test
  @DisplayName(
      "A deserialized NotLeaderException or ConfigurationException keeps its message, and returns"
          + " empty values instead of null")
  void exceptionsSurviveSerialization() throws Exception {
    NotLeaderException refusal =
        new NotLeaderException("ask 'b'", Optional.of(new Leader("b", "place-2", 4)));
    assertEquals(Optional.of(new Leader("b", "place-2", 4)), refusal.leader());
    NotLeaderException copy = copy(refusal);
    assertEquals("ask 'b'", copy.getMessage());
    assertEquals(Optional.empty(), copy.leader());

    ConfigurationException faults =
        copy(new ConfigurationException(List.of(new Fault("group", "''", "expected a name"))));
    assertEquals(
        "the configuration has 1 error:\n  group is ''; expected a name", faults.getMessage());
    assertEquals(List.of(), faults.faults());
  }

  private static <T> T copy(T original) throws IOException, ClassNotFoundException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(original);
    }
    try (ObjectInputStream in =
        new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      @SuppressWarnings("unchecked") // The deserialized copy has the same type as the original.
      T copy = (T) in.readObject();
      return copy;
    }
  }

  private static void assertNamed(String name, Executable call) {
    assertEquals(name, assertThrows(NullPointerException.class, call).getMessage());
  }
}
