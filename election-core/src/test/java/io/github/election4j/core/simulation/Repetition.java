/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import io.github.election4j.core.machine.Input.HeartbeatsAcked.Beat;
import io.github.election4j.core.simulation.Cluster.World;
import io.github.election4j.core.simulation.Messenger.OutgoingCall;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A heartbeat and its answer that the transport repeats, until either node has something else to
 * say (design, section 4 rule 16).
 */
final class Repetition {

  private final World world;
  private final SimulatedNetwork network;
  private final OutgoingCall heartbeat;
  private final NodeProcess follower;
  private final NodeProcess.Asked asked;
  private final PeerReply answer;
  private boolean stands = true;

  /** Whether the answer has come in time, so that the leader relies on the repetition. */
  private boolean begun;

  /** The latest beat that the follower has answered. */
  private Optional<Beat> latest = Optional.empty();

  Repetition(NodeProcess follower, NodeProcess.Asked asked, PeerReply answer) {
    world = follower.node().cluster().world();
    network = follower.node().cluster().network();
    this.heartbeat = asked.call();
    this.follower = follower;
    this.asked = asked;
    this.answer = answer;
  }

  /** The leader has the answer, and relies on the repetition if it has accepted that. */
  void begin() {
    stands &= leader().counts(heartbeat.peerId(), heartbeat.request());
    if (stands) {
      begun = true;
      leader().repeatTo(heartbeat.peer(), this);
      awaitBeat();
    }
  }

  /** Whether the next request to the same peer would say the same. */
  static boolean mayRepeat(PeerRequest request) {
    return request instanceof PeerRequest.Heartbeat sent && sent.configuration().isEmpty();
  }

  private NodeProcess leader() {
    return heartbeat.caller();
  }

  boolean stands() {
    return stands;
  }

  /** The leader has something else to say. */
  void endByLeader() {
    stands = false;
  }

  /** The follower might answer otherwise now, and tells the leader. */
  void endByFollower() {
    boolean told = stands && begun;
    stands = false;
    if (told) {
      boolean unused =
          network.send(
              heartbeat.peer(),
              leader().node().index(),
              () -> leader().isRepeatedNoMore(heartbeat.peer(), this));
    }
  }

  private void awaitBeat() {
    world.timeline().after(leader().node().settings().timing().heartbeatNanos(), this::beat);
  }

  private void beat() {
    boolean leads =
        !leader().hasEnded()
            && leader().view().lease().held()
            && leader().view().term() == heartbeat.request().header().term();
    stands &= leads && !follower.hasEnded();
    if (!stands) {
      return;
    }
    long sentNanos = leader().now();
    boolean unused =
        network.send(leader().node().index(), heartbeat.peer(), () -> arrives(sentNanos));
    awaitBeat();
  }

  private void arrives(long sentNanos) {
    if (stands && follower.isIdle()) {
      follower.hearAgain(asked, answer);
      boolean unused =
          network.send(heartbeat.peer(), leader().node().index(), () -> answered(sentNanos));
    }
  }

  private void answered(long sentNanos) {
    if (stands && !leader().hasEnded()) {
      latest = Optional.of(new Beat(heartbeat.request().header().round(), sentNanos));
      leader()
          .answeredAgain(
              new OutgoingCall(
                  leader(),
                  heartbeat.peer(),
                  heartbeat.peerId(),
                  heartbeat.request(),
                  sentNanos,
                  null,
                  new AtomicBoolean(true)),
              answer);
    }
  }

  String peer() {
    return heartbeat.peerId();
  }

  Optional<Beat> latest() {
    return latest;
  }
}
