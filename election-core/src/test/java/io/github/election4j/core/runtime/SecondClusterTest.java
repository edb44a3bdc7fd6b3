/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionCounters;
import io.github.election4j.ElectionEvent.LeadershipGained;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("With default settings, members that know of too few others form no cluster")
class SecondClusterTest {

  private static final List<String> FOUNDERS = List.of("a", "b", "c");

  /** With {@link Clusters#QUICK}, so many rounds of pre-votes outlast the contact wait. */
  private static final int ROUNDS = 50;

  private final Map<Integer, InMemoryNetwork> networks = new HashMap<>();
  private final List<Election> running = new ArrayList<>();
  private final Recorder events = new Recorder();

  @TempDir Path directory;

  @AfterEach
  void end() {
    networks.values().forEach(InMemoryNetwork::close);
    running.forEach(Election::close);
  }

  /** Starts the members of one process, one for each group. */
  private void start(int groups, Supplier<ElectionBuilder> process) {
    for (int group = 0; group < groups; group++) {
      InMemoryNetwork network = networks.computeIfAbsent(group, any -> new InMemoryNetwork());
      ElectionBuilder builder =
          Clusters.configure(process.get(), Clusters.QUICK).group("g" + group);
      running.add(builder.transport(network.transport()).rehearse(false).listener(events).start());
    }
  }

  private ElectionBuilder founder(String id) {
    return listing(Election.builder(id).stateDirectory(directory.resolve(id)));
  }

  private static ElectionBuilder listing(ElectionBuilder builder) {
    FOUNDERS.forEach(member -> builder.member(member, member));
    return builder;
  }

  private void awaitLeaders(int groups) {
    Await.until(
        "each group has a leader",
        () -> running.stream().filter(Election::isLeader).count() == groups,
        events::toString);
  }

  private static long preVoteReplies(Election member) {
    ElectionCounters.Answers answers = member.status().counters().elections().preVotes();
    return answers.granted() + answers.refused().values().stream().mapToLong(n -> n).sum();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @Tag("real-time") // The members must wait beyond the contact wait.
  @DisplayName("Two of three listed members wait for the third, and their status names it")
  void waitsForThirdMember(int groups) {
    start(groups, () -> founder("a"));
    start(groups, () -> founder("b"));

    for (Election member : running) {
      Await.until(
          "the contact wait is over",
          () ->
              preVoteReplies(member) >= ROUNDS || !events.events(LeadershipGained.class).isEmpty());
      assertEquals(List.of(), events.events(LeadershipGained.class));
      Await.until(
          "only c is missing",
          () ->
              member
                  .status()
                  .diagnosis()
                  .orElse("")
                  .matches(
                      "No leader: 2 of 3 .*3 needed. c .*minimum-founders.*remove.*is a leader."),
          member::status);
    }

    start(groups, () -> founder("c"));
    awaitLeaders(groups);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @Tag("real-time") // The leader is elected when the contact wait ends.
  @DisplayName("With minimumFounders(2), two of three listed members elect a leader")
  void loweredMinimum(int groups) {
    start(groups, () -> founder("a").minimumFounders(2));
    start(groups, () -> founder("b").minimumFounders(2));

    awaitLeaders(groups);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @Tag("real-time") // The leader is elected when the contact wait ends.
  @DisplayName("Two of three members with volatile votes elect a leader")
  void volatileMajority(int groups) {
    start(groups, () -> listing(Election.builder("a").volatileVotes()));
    start(groups, () -> listing(Election.builder("b").volatileVotes()));

    awaitLeaders(groups);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @DisplayName("Replicas whose supplier returns only the caller wait, and name the remedy")
  void suppliersListOnlyTheCaller(int groups) {
    for (String id : FOUNDERS) {
      start(
          groups,
          () ->
              Election.builder()
                  .replicas(() -> List.of(id))
                  .replicaAddress(id)
                  .replicaStaleness(Duration.ZERO));
    }

    for (Election replica : running) {
      Await.until(
          "it refuses to bootstrap",
          () -> replica.health().detail().contains("set minimum-founders to 1, and remove it"),
          replica::health);
    }
    assertEquals(List.of(), events.events(LeadershipGained.class));
  }
}
