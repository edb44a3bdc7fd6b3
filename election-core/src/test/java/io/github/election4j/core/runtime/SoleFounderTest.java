/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionRecovery;
import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A member that lists only itself")
class SoleFounderTest {

  private static final Member SELF = Member.of("a", "somewhere:1");

  private final List<Election> running = new ArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void stop() {
    Election.closeAll(running);
    running.clear();
  }

  /** Starts the groups {@code g0}, {@code g1} and so on, over a transport that is not local. */
  private void start(int groups, UnaryOperator<ElectionBuilder> describe) {
    running.addAll(
        Election.startAll(
            IntStream.range(0, groups)
                .mapToObj(group -> Clusters.builder("a", Clusters.QUICK).group("g" + group))
                .map(builder -> builder.transport(new HangingTransport()).rehearse(false))
                .map(describe)
                .toList()));
  }

  private void lead(int groups, UnaryOperator<ElectionBuilder> describe) {
    start(groups, describe);
    for (Election member : running) {
      Await.until(
          "it leads, and has stored its cluster",
          () -> member.isLeader() && member.status().configurationId().term() > 0,
          member::status);
    }
    stop();
  }

  private ElectionBuilder sole(ElectionBuilder builder) {
    return builder.member(SELF).stateDirectory(directory);
  }

  private void assertRefused(int groups, String group) {
    String message =
        String.valueOf(
            assertThrows(ElectionException.class, () -> start(groups, this::sole)).getMessage());
    assertTrue(message.contains("group '" + group + "', because it lists only itself"), message);
    assertTrue(message.contains("set joining"), message);
    assertTrue(message.contains("minimum-founders to 1, and remove it once"), message);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @DisplayName("It needs minimumFounders(1) for its first start, but not for a restart")
  void firstStart(int groups) {
    assertRefused(groups, "g0");
    assertEquals(List.of(), Election.groupsOnRecord(directory));

    lead(groups, builder -> sole(builder).minimumFounders(1));
    lead(groups, this::sole);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @DisplayName("It needs minimumFounders(1) again for a group that is added")
  void addedGroup(int groups) {
    lead(groups, builder -> sole(builder).minimumFounders(1));

    assertRefused(groups + 1, "g" + groups);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @DisplayName("It may join a cluster")
  void joins(int groups) {
    start(groups, builder -> builder.joining(SELF.address()).stateDirectory(directory));

    running.forEach(member -> assertEquals(List.of(), member.status().members()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @DisplayName("It starts on a recovered state directory")
  void recovered(int groups) {
    lead(groups, builder -> sole(builder).minimumFounders(1));
    ElectionRecovery.replaceMembersOfGroups(
        directory, Set.of(), List.of(SELF), Duration.ofMillis(150), OptionalInt.empty());

    lead(groups, this::sole);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @DisplayName("It needs no setting on loopback, in memory, or with volatile votes")
  void exempt(int groups) {
    lead(groups, builder -> builder.member(SELF).volatileVotes());
    lead(groups, builder -> builder.member("a", "127.0.0.1:1").stateDirectory(directory));
    try (InMemoryNetwork network = new InMemoryNetwork()) {
      lead(
          groups,
          builder ->
              builder
                  .member("a", "address-in-" + builder.settings().group())
                  .stateDirectory(directory.resolve("in-memory"))
                  .transport(network.transport()));
    }
  }
}
