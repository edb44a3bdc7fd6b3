/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionStatus;
import io.github.election4j.Member;
import io.github.election4j.spi.StartOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The diagnoses that depend on a wait. {@code DiagnosisTest} has the same cases in real time. */
@DisplayName("A member's diagnostics, tested with simulated time")
class VirtualDiagnosisTest {

  private final VirtualCluster cluster =
      VirtualCluster.of(
          Stream.of("a", "b", "c").map(id -> Member.of(id, id)).toList(), StartOptions.DEFAULTS);

  @Test
  @DisplayName(
      "A member does not log a warning while waiting for its peers to start, and does not report a"
          + " problem once a quorum is running")
  void silentPeers() {
    List<String> warnings = new ArrayList<>();
    List.of("a", "b", "c").forEach(cluster::crash);
    VirtualMember first = cluster.member("a");
    first.restart();
    first.monitor.sendWarningsTo((topic, message) -> warnings.add(topic));
    cluster.pass(Duration.ofSeconds(2));
    assertEquals(1, first.monitor.status().missingVoters());

    cluster.member("b").restart();
    cluster.pass(Duration.ofSeconds(2));

    ElectionStatus leading = cluster.active().getFirst().monitor.status();
    assertEquals(0, leading.missingVoters());
    assertEquals(Optional.empty(), leading.diagnosis());
    assertEquals(List.of(), warnings);
  }

  @Test
  @DisplayName(
      "A member that the leader cannot reach reports the missing heartbeats in its health status")
  void unreachedMember() {
    cluster.startAll();
    cluster.pass(Duration.ofSeconds(2));
    String leader = cluster.active().getFirst().id();
    String unreached = leader.equals("b") ? "c" : "b";

    cluster.cut(leader, unreached);
    cluster.pass(Duration.ofSeconds(10));

    String detail = cluster.member(unreached).monitor.health().detail();
    assertTrue(detail.contains("Heartbeats do not reach member '%s'".formatted(unreached)), detail);
  }
}
