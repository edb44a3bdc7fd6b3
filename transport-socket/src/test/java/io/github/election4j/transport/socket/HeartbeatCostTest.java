/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.Turn;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.transport.socket.io.NioInternals;
import io.github.election4j.transport.socket.wiring.Endpoint;
import io.github.election4j.wire.PeerReply.HeartbeatReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

@DisplayName("Thread wake-ups for heartbeats")
class HeartbeatCostTest {

  private static final int HEARTBEATS = 500;
  private static final int ROUNDS = 50;

  /** As long as a call may take by default, in comparison with the heartbeats of the test. */
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(20);

  /** Grants heartbeats on the thread that reads them, as the engine does. */
  private static final class Follower implements RequestsOnly {
    private final Queue<String> threads = new ConcurrentLinkedQueue<>();

    @Override
    public Reply handle(Request request, Origin origin) {
      throw new IllegalStateException("receive was to be called");
    }

    @Override
    public void receive(Request request, Origin origin, Answer answer) {
      threads.add(Thread.currentThread().getName());
      answer.reply(Node.granted((Heartbeat) request));
    }
  }

  private static Endpoint open(String id, RequestHandler handler) throws Exception {
    Member member = Member.of(id, FreePorts.nextAddress());
    Endpoint endpoint =
        (Endpoint) Patient.transport().open(new TransportContext(Node.GROUP, member, 1));
    endpoint.serve(handler);
    return endpoint;
  }

  private static void beat(Endpoint leader, Member follower, long round) throws Exception {
    ReplyFuture reply = new ReplyFuture();
    leader.send(follower, Node.heartbeat(round), RPC_TIMEOUT, reply);
    assertInstanceOf(HeartbeatReply.class, reply.await());
  }

  @Test
  @DisplayName(
      "Each heartbeat wakes the network thread once at the follower and once at the leader, and"
          + " wakes no other thread")
  void heartbeatWakesEachLoopOnce(TestReporter reporter) throws Exception {
    Follower handler = new Follower();
    Member to = Member.of("b", FreePorts.nextAddress());
    Endpoint follower =
        (Endpoint) Patient.transport().open(new TransportContext(Node.GROUP, to, 1));
    follower.serve(handler);
    try (follower;
        Endpoint leader = open("a", new Follower())) {
      for (int round = 0; round < 100; round++) {
        beat(leader, to, round);
      }
      long leaderBefore = NioInternals.turns(leader.port().loop());
      long followerBefore = NioInternals.turns(follower.port().loop());

      for (int round = 0; round < HEARTBEATS; round++) {
        beat(leader, to, round);
      }

      long atLeader = NioInternals.turns(leader.port().loop()) - leaderBefore;
      long atFollower = NioInternals.turns(follower.port().loop()) - followerBefore;
      reporter.publishEntry(
          "turns for %d heartbeats".formatted(HEARTBEATS),
          "leader %d, follower %d".formatted(atLeader, atFollower));
      // The last answer may be read before the turn is counted.
      assertTrue(atLeader <= HEARTBEATS + 1, "leader: " + atLeader);
      assertTrue(atFollower <= HEARTBEATS + 1, "follower: " + atFollower);
      assertEquals(List.of("election-socket-b"), handler.threads.stream().distinct().toList());
      Resources.awaitOnlyNetworkThread(leader, "a");
    }
  }

  @Test
  @DisplayName(
      "Sending the heartbeats of ten groups together causes at most half as many thread wake-ups"
          + " as sending them separately")
  void heartbeatsOfOneTurnShareAWakeUp() throws Exception {
    int groups = 10;
    Member to = Member.of("b", FreePorts.nextAddress());
    Member self = Member.of("a", FreePorts.nextAddress());
    List<Endpoint> leaders = new ArrayList<>();
    List<Endpoint> followers = new ArrayList<>();
    try {
      for (int group = 0; group < groups; group++) {
        followers.add(open("group-" + group, to));
        leaders.add(open("group-" + group, self));
        // This call makes the leader a known peer. The follower batches replies only for known
        // peers, and each separate reply could wake the leader.
        beat(followers.getLast(), self, 0);
        beat(leaders.getLast(), to, 0);
      }
      long before =
          NioInternals.turns(followers.getFirst().port().loop())
              + NioInternals.turns(leaders.getFirst().port().loop());
      for (int round = 0; round < ROUNDS; round++) {
        List<ReplyFuture> replies = new ArrayList<>();
        Turn.take(() -> {
          for (Endpoint leader : leaders) {
            replies.add(new ReplyFuture());
            leader.send(to, Node.heartbeat(1), RPC_TIMEOUT, replies.getLast());
          }
        });
        for (ReplyFuture reply : replies) {
          assertInstanceOf(HeartbeatReply.class, reply.await());
        }
      }
      long turns =
          NioInternals.turns(followers.getFirst().port().loop())
              + NioInternals.turns(leaders.getFirst().port().loop());
      // One by one, each group would wake both sides; a busy machine may split some writes.
      assertTrue(
          turns - before <= (long) groups * ROUNDS,
          () -> "woken %d times".formatted(turns - before));
    } finally {
      leaders.forEach(Endpoint::close);
      followers.forEach(Endpoint::close);
    }
  }

  private static Endpoint open(String group, Member member) throws Exception {
    Endpoint endpoint = (Endpoint) Patient.transport().open(new TransportContext(group, member, 1));
    endpoint.serve(new Follower());
    return endpoint;
  }
}
