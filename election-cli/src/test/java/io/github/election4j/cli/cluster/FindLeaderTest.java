/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static io.github.election4j.cli.testkit.Golden.awaitWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.transport.socket.SocketTls;
import io.github.election4j.transport.socket.SocketTransport;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The leader search of SocketTransport.findLeader()")
class FindLeaderTest {

  private final Map<String, String> properties = new HashMap<>();
  private Member member;

  @BeforeEach
  void describe() throws Exception {
    member = Member.of("a", FreePorts.nextAddress());
    properties.putAll(Map.of("id", "a", "group", "g", "member", "a=" + member.address()));
    properties.putAll(Map.of("transport", "socket", "no-rehearsal", "true"));
    // Use a fixed timing. With adaptive timeouts, a member without a state directory would wait for
    // the longest possible lease at start-up.
    properties.put("timing", "local");
  }

  private Election start() {
    return Election.builderFrom(properties::get).volatileVotes().start();
  }

  @Test
  @DisplayName(
      "findLeader() returns the leader as soon as the leader is active, even if another member"
          + " never replies")
  void finds() throws Exception {
    properties.put("eligible", "false");
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Election election = start()) {
      List<Member> all = List.of(Member.of("b", "127.0.0.1:" + silent.getLocalPort()), member);
      FutureTask<Leader> search =
          new FutureTask<>(() -> SocketTransport.findLeader("g", all, Await.TIMEOUT));
      Thread.ofPlatform().start(search);
      awaitWording("find leader: none yet", () -> failure("g", all));
      election.eligible(true);
      assertEquals(new Leader("a", member.address(), 1), search.get());
      Await.until(
          "the search leaves no thread",
          () ->
              Thread.getAllStackTraces().keySet().stream()
                  .noneMatch(thread -> thread.getName().equals("election-socket-find-leader")));
    }
  }

  @Test
  @DisplayName(
      "findLeader() times out and reports the reason if an address is unreachable or belongs to"
          + " another member or group")
  void explains() throws Exception {
    try (Election election = start()) {
      Await.until("the member leads", election::isLeader);
      List<Member> mistaken = List.of(Member.of("b", member.address()));
      awaitWording("find leader: other member", () -> failure("g", mistaken));
      awaitWording("find leader: other group", () -> failure("h", List.of(member)));
    }
    assertTrue(failure("g", List.of(member)).contains("'a' at " + member.address()));
    assertThrows(
        IllegalArgumentException.class,
        () -> SocketTransport.findLeader("g", List.of(), Await.TIMEOUT));
  }

  @Test
  @DisplayName(
      "If the members use TLS, findLeader() succeeds with an operator's certificate and fails over"
          + " plain TCP")
  void tls(@TempDir Path folder) throws Exception {
    TestAuthority authority = TestAuthority.named("ours");
    Path trusted = TestAuthority.trust(folder.resolve("ca.pem"), authority);
    Path pair = authority.issue("election://g/a").write(folder.resolve("a.pem"));
    Path own = authority.issue("election://g?role=operator").write(folder.resolve("own.pem"));
    properties.putAll(Map.of("tls-cert", pair.toString(), "tls-ca", trusted.toString()));
    SocketTls tls = SocketTls.builder().certificate(own, own).authority(trusted).build();
    try (Election election = start()) {
      Leader found = SocketTransport.findLeader("g", List.of(member), Await.TIMEOUT, tls);
      assertEquals(election.leader().orElseThrow(), found);
      Await.until("plain TCP is refused", () -> failure("g", List.of(member)).contains("TLS"));
    }
  }

  private static String failure(String group, List<Member> members) {
    return assertThrows(
            TimeoutException.class,
            () -> SocketTransport.findLeader(group, members, Duration.ofMillis(300)))
        .getMessage();
  }
}
