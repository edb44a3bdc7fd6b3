/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The envelopes for the service address, over real transports")
class ServiceAddressTrafficTest {

  private static final Duration IDLE_TIME = Duration.ofSeconds(2);

  @TempDir private Path folder;

  private final List<Election> members = new ArrayList<>();
  private final List<RecordedEnvelopes> envelopes = new ArrayList<>();

  @AfterEach
  void closeAll() {
    Election.closeAll(members);
  }

  /** Only the first member may lead, and its lease outlasts a stall. */
  private void start(ClusterKind kind, UnaryOperator<ElectionBuilder> setting) throws Exception {
    kind.create(folder);
    for (int index = 0; index < 3; index++) {
      envelopes.add(new RecordedEnvelopes(kind.transport(folder)));
      ElectionBuilder member = kind.member(folder, index).transport(envelopes.getLast());
      members.add(setting.apply(member.lease(Duration.ofSeconds(6)).eligible(index == 0)).start());
    }
    Await.until("the first member leads", members.getFirst()::isLeader);
  }

  private List<Integer> sent() {
    return envelopes.stream().map(RecordedEnvelopes::sent).toList();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("thorough")
  @DisplayName("Each member learns the address, and then an idle member sends no envelope")
  void withSetting(ClusterKind kind) throws Exception {
    start(kind, member -> member.serviceAddress("https://member-" + members.size()));
    Optional<String> leaders = Optional.of("https://member-0");
    Await.until(
        "all know the address",
        () -> members.stream().map(Election::leaderServiceAddress).allMatch(leaders::equals));

    List<Integer> before = sent();
    Await.holdsFor(IDLE_TIME, "nothing more is sent", () -> sent().equals(before), this::sent);
  }

  @Test
  @Tag("thorough")
  @DisplayName("Without the setting, no member sends an envelope")
  void withoutSetting() throws Exception {
    start(ClusterKind.SOCKET, member -> member);

    Await.holdsFor(IDLE_TIME, "nothing is sent", () -> sent().equals(List.of(0, 0, 0)), this::sent);
  }
}
