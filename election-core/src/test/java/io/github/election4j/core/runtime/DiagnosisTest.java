/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionEvent.Warning;
import io.github.election4j.ElectionSettings;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Member;
import io.github.election4j.PeerStatus;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import io.github.election4j.wire.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A member's diagnosis of an unhealthy cluster")
class DiagnosisTest {

  private final InMemoryNetwork network = new InMemoryNetwork();
  private final Map<String, Recorder> told = new HashMap<>();
  private final Map<String, Election> members = new LinkedHashMap<>();

  @TempDir Path directory;

  @AfterEach
  void end() {
    // First, because a leader would wait for the RPC timeout of each successor that is closed.
    network.close();
    members.values().forEach(Election::close);
  }

  private Election start(String id) {
    return start(id, member(id, id).volatileVotes());
  }

  private Election start(String id, ElectionBuilder builder) {
    told.put(id, new Recorder());
    members.put(id, builder.listener(told.get(id)).start());
    return members.get(id);
  }

  private ElectionBuilder member(String id, String address) {
    ElectionBuilder builder =
        Clusters.builder(id, Clusters.QUICK).transport(network.transport()).rehearse(false);
    List.of("a", "b", "c")
        .forEach(member -> builder.member(member, member.equals(id) ? address : member));
    return builder;
  }

  @Test
  @DisplayName(
      "The TimeoutException thrown by awaitLeader() reports how many voters are reachable and"
          + " needed, and the state of each peer")
  void awaitLeader() {
    Election alone = start("a");
    Await.until(
        "both peers were asked",
        () -> alone.status().peers().stream().allMatch(peer -> peer.trouble().isPresent()),
        alone::status);
    TimeoutException why =
        assertThrows(TimeoutException.class, () -> alone.awaitLeader(Duration.ofMillis(1)));
    assertContains(
        why.getMessage(),
        "no leader was known within 1 ms. No leader: ",
        "1 of 3 voters reachable, 2 needed.",
        "b (b): ",
        "c (c): ");
    ElectionStatus status = alone.status();
    assertEquals(1, status.missingVoters());
    assertTrue(status.diagnosis().isPresent());
    assertEquals(
        List.of("b", "c"), status.peers().stream().map(peer -> peer.member().id()).toList());
  }

  @Test
  @DisplayName("Two witnesses that reach only each other say that neither of them can lead")
  void onlyWitnesses() {
    List<Member> list =
        List.of(
            Member.of("a", "a"),
            Member.of("b", "b").withPriority(0),
            Member.of("c", "c").withPriority(0));
    for (String id : List.of("b", "c")) {
      start(
          id,
          Clusters.builder(id, Clusters.QUICK)
              .members(list)
              .volatileVotes()
              .transport(network.transport())
              .rehearse(false));
    }

    for (Election witness : members.values()) {
      Await.until(
          "it names the cause",
          () ->
              witness
                  .health()
                  .detail()
                  .matches(
                      ".*2 of 3 voters reachable, 2 needed.*All reachable voters have priority"
                          + " 0.*"),
          witness::health);
    }
    members.get("c").close();
    Election alone = members.get("b");
    Await.until("it misses a voter", () -> alone.status().missingVoters() == 1, alone::status);
    assertFalse(alone.health().detail().contains("All reachable voters"), alone.health()::detail);
  }

  @Test
  @Tag("real-time")
  @DisplayName(
      "Once a quorum has started, the leader's diagnosis is empty, and the first member has not"
          + " logged a warning about waiting for peers")
  void silentPeers() throws Exception {
    Election first = start("a", member("a", "a").volatileVotes());
    Await.until("it misses a voter", () -> first.status().missingVoters() == 1, first::status);
    start("b", member("b", "b").volatileVotes());
    Await.until(
        "who leads misses nobody, and is well",
        () ->
            members.values().stream()
                .filter(Election::isLeader)
                .map(Election::status)
                .anyMatch(leading -> leading.missingVoters() == 0 && leading.diagnosis().isEmpty()),
        told::toString);
    assertFalse(anyWarning(told.get("a"), "^No "), told::toString);
  }

  /** On a busy machine a leader must stay one for as long as the diagnosis needs. */
  private ElectionBuilder steady(String id, String address) {
    return member(id, address)
        .stateDirectory(directory.resolve(id))
        .timing(ElectionSettings.Timing.LOCAL)
        .electionTimeout(Duration.ofMillis(500), Duration.ofMillis(600))
        .lease(Duration.ofMillis(500));
  }

  @Test
  @Tag("real-time")
  @DisplayName(
      "If a member restarts at another address, its health status reports that the leader's"
          + " heartbeats are not arriving")
  void movedMember() throws Exception {
    for (String id : List.of("a", "b", "c")) {
      start(id, steady(id, id));
    }
    String leader = members.get("a").awaitLeader(Duration.ofSeconds(20)).id();
    String moved = leader.equals("b") ? "c" : "b";
    Await.until(
        "all confirm", () -> confirmed(members.get(moved)), () -> members.get(moved).status());
    members.get(moved).close();
    start(moved, steady(moved, "elsewhere"));
    Await.until(
        "it is told that another one leads",
        () -> {
          // On a busy machine it may win an election itself: it reaches the others.
          if (members.get(moved).isLeader()) {
            members.get(moved).reset();
          }
          return members
              .get(moved)
              .health()
              .detail()
              .contains("Heartbeats do not reach member '%s'".formatted(moved));
        },
        members.get(moved)::health);
  }

  @Test
  @DisplayName(
      "The diagnosis of a joining member without a cluster explains how to bootstrap a cluster or"
          + " add the member to an existing cluster")
  void loneJoiner() {
    try (Election joiner =
        Clusters.builder("d", Clusters.QUICK)
            .transport(network.transport())
            .volatileVotes()
            .joining("d")
            .start()) {
      assertContains(joiner.health().detail(), "To bootstrap a new cluster");
      TimeoutException why =
          assertThrows(TimeoutException.class, () -> joiner.awaitLeader(Duration.ofMillis(1)));
      assertContains(why.getMessage(), "election members add d=d --member LEADER=HOST:PORT");
    }
  }

  @Test
  @DisplayName("The leader reports a member whose state directory was wiped as OTHER_DISK")
  void wipedDisk() throws Exception {
    for (String id : List.of("a", "b", "c")) {
      start(id, calm(id, directory.resolve(id)));
    }
    Await.until("the disks are known", () -> Clusters.haveSettled(members.values()));
    String leader = members.get("a").awaitLeader(Duration.ofSeconds(20)).id();
    String wiped = leader.equals("b") ? "c" : "b";
    members.get(wiped).close();
    start(wiped, calm(wiped, directory.resolve("wiped")));
    Await.until(
        "the leader says so",
        () -> kindOf(members.get(leader), wiped).equals(Optional.of(PeerStatus.Kind.OTHER_DISK)),
        () -> members.get(leader).status());
  }

  @Test
  @DisplayName(
      "A member warns if the member list passed at startup differs from its stored configuration")
  void givenAndOnRecord() {
    Path state = directory.resolve("my state");
    try (Election first = sole("place-1", state).start()) {
      // Before its list is confirmed another one that is given counts.
      Await.until("its list is confirmed", () -> first.status().configurationId().version() > 1);
    }
    Recorder recorder = new Recorder();
    try (Election second =
        sole("place-2", state).member("b", "place-3").listener(recorder).start()) {
      Await.until(
          "it warns of both",
          () ->
              anyWarning(recorder, "differ from the stored configuration")
                  && anyWarning(recorder, "the others connect to"),
          recorder::toString);
      String told = recorder.events(Warning.class).toString();
      assertContains(
          told,
          "The members given at the start (a=place-2 b=place-3) are ignored",
          "(a=place-1). Correct the options",
          "election members set a=place-2 b=place-3 --member LEADER=HOST:PORT",
          "makes new members voters with priority 1",
          "election recover --state " + PlainText.argument(state.toString()),
          "This member was started with the address place-2, but in configuration ",
          " the others connect to place-1");
      assertTrue(second.leader().stream().allMatch(leader -> leader.id().equals("a")));
    }
  }

  @Test
  @DisplayName(
      "A member does not warn if the member list passed at startup differs from its stored"
          + " configuration only in priorities")
  void sameMembers() throws IOException {
    try (Election first = sole("place-1").start()) {
      Await.until("it has led", first::isLeader);
    }
    assertTrue(Files.exists(directory));
    Recorder recorder = new Recorder();
    try (Election second = sole("place-1").priority(7).listener(recorder).start()) {
      Await.until("it leads again", second::isLeader);
      // A busy machine is warned of all the same, by what its disk and its timers take.
      assertFalse(anyWarning(recorder, "given"), recorder::toString);
    }
  }

  @Test
  @DisplayName(
      "If the given and the stored members differ only in their observers, the warning marks those")
  void givenVoterIsAnObserverOnRecord() throws Exception {
    try (Election first = sole("place-1").start()) {
      Await.until("it leads", () -> first.isLeader() && confirmed(first));
      first.updateMembers(
          List.of(Member.of("a", "place-1"), Member.of("b", "place-2").asObserver()),
          Await.TIMEOUT);
    }
    Recorder recorder = new Recorder();
    try (Election second = sole("place-1").member("b", "place-2").listener(recorder).start()) {
      Await.until("it warns", () -> anyWarning(recorder, "differ from"), second::status);
      assertContains(
          recorder.events(Warning.class).toString(),
          "at the start (a=place-1 b=place-2) are ignored",
          "(a=place-1 b=place-2 [observer]). Correct the options");
    }
  }

  private ElectionBuilder sole(String address) {
    return sole(address, directory);
  }

  private ElectionBuilder sole(String address, Path state) {
    return Clusters.builder("a", Clusters.QUICK)
        .transport(network.transport())
        .member("a", address)
        .stateDirectory(state);
  }

  /** Whose leader stays, so that it can be asked for what it alone knows. */
  private ElectionBuilder calm(String id, Path state) {
    return Clusters.configure(member(id, id), Clusters.CALM).stateDirectory(state);
  }

  /** The first configuration of a leader is written again under its term. */
  private static boolean confirmed(Election member) {
    return member.status().configurationId().version() > 1;
  }

  private static Optional<PeerStatus.Kind> kindOf(Election member, String peer) {
    return member.status().peers().stream()
        .filter(status -> status.member().id().equals(peer))
        .flatMap(status -> status.trouble().stream())
        .map(PeerStatus.Trouble::kind)
        .findFirst();
  }

  private static boolean anyWarning(Recorder recorder, String text) {
    return recorder.events(Warning.class).stream()
        .anyMatch(warning -> Pattern.compile(text).matcher(warning.message()).find());
  }

  private static void assertContains(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), () -> "expected '%s' in: %s".formatted(part, text));
    }
  }
}
