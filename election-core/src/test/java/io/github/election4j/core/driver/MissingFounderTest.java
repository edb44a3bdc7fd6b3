/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.Member;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.internal.engine.BuilderAccess;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code SecondClusterTest} has the same cases in real time, also with several groups. */
@DisplayName("Two of three initial members, tested with simulated time")
class MissingFounderTest {

  private static final List<Member> FOUNDERS =
      Stream.of("a", "b", "c").map(id -> Member.of(id, id)).toList();

  @AutoClose private final InMemoryNetwork network = new InMemoryNetwork();
  @TempDir private Path directory;

  private ElectionBuilder founder() {
    return Election.builder("a").members(FOUNDERS).transport(network.transport());
  }

  /** Returns the number of active leaders once a and b have run far beyond the contact wait. */
  private static int leadersWithoutThird(ElectionBuilder builder) {
    int minimum = BuilderAccess.plan(builder).members().minimumFounders();
    VirtualCluster cluster = VirtualCluster.of(FOUNDERS, TestPlan.local().minimumFounders(minimum));
    FOUNDERS.forEach(member -> cluster.crash(member.id()));
    cluster.member("a").restart();
    cluster.member("b").restart();
    cluster.pass(Duration.ofSeconds(10));
    return cluster.active().size();
  }

  @Test
  @DisplayName("By default, persistent members elect no leader")
  void byDefault() {
    assertEquals(0, leadersWithoutThird(founder().stateDirectory(directory)));
  }

  @Test
  @DisplayName("With minimumFounders(2), persistent members elect a leader")
  void loweredMinimum() {
    assertEquals(1, leadersWithoutThird(founder().stateDirectory(directory).minimumFounders(2)));
  }

  @Test
  @DisplayName("Members with volatile votes elect a leader")
  void volatileMajority() {
    assertEquals(1, leadersWithoutThird(founder().volatileVotes()));
  }
}
