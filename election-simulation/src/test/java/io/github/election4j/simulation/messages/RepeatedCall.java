/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.simulation.messages.Messenger.OutgoingCall;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.wire.PeerReply;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/**
 * A heartbeat and its reply that two transports repeat, as {@link RequestHandler.Answer#replyAgain}
 * specifies. Each side has its own state, and learns of the other only by messages, which may be
 * lost, late or duplicated.
 */
final class RepeatedCall {

  private final OutgoingCall call;
  private final NodeProcess leader;
  private final NodeProcess follower;
  private final NodeProcess.Asked asked;
  private final PeerReply reply;
  private final Runnable again;
  private final SplittableRandom random;
  private final Cluster cluster;

  private boolean leaderRepeats;
  private long confirmedAtNanos;
  private boolean followerConfirms = true;

  /** When the latest beat was sent, while it is on its way to the follower. */
  private OptionalLong beatUnderWay = OptionalLong.empty();

  RepeatedCall(
      OutgoingCall call,
      NodeProcess follower,
      PeerReply reply,
      Runnable again,
      SplittableRandom random) {
    this.call = call;
    this.leader = call.caller();
    this.follower = follower;
    this.asked = follower.observer().latestAnswered();
    this.reply = reply;
    this.again = again;
    this.random = random;
    this.cluster = leader.node().cluster();
  }

  // ---- the leader's side

  /** Begins the beats, and returns what ends them. */
  Runnable begin() {
    leaderRepeats = true;
    confirmedAtNanos = leader.now();
    scheduleBeat();
    return () -> leaderRepeats = false;
  }

  /** Beats leave at multiples of the interval, as those of the socket transport do. */
  private void scheduleBeat() {
    long intervalNanos = call.receiver().repeatEvery().toNanos();
    long atNanos = leader.now() + intervalNanos - Math.floorMod(leader.now(), intervalNanos);
    long trueNanos = leader.node().clock().whenItReads(atNanos);
    leader.platform().runAfter(trueNanos - cluster.timeline().now(), this::beat);
  }

  private void beat() {
    long sentNanos = leader.now();
    // The timeout stretches with the interval, or no stretched heartbeat would ever be repeated.
    long timeoutNanos =
        Math.max(
            cluster.plan().cluster().rpcTimeoutNanos(),
            3 * call.receiver().repeatEvery().toNanos());
    if (sentNanos - confirmedAtNanos > timeoutNanos) {
      reportEnd();
    }
    if (leaderRepeats) {
      if (send(leader, follower, () -> beatArrives(sentNanos))) {
        beatUnderWay = OptionalLong.of(sentNanos);
      }
      scheduleBeat();
    }
  }

  private void echoArrives(long sentNanos) {
    if (leaderRepeats) {
      confirmedAtNanos = leader.now();
      leader
          .observer()
          .beatConfirmed(
              call.sentAt(sentNanos), reply, () -> call.receiver().repliedAgain(sentNanos));
    }
  }

  private void reportEnd() {
    if (leaderRepeats) {
      leaderRepeats = false;
      call.receiver().repliesNoMore();
    }
  }

  // ---- the follower's side

  private void beatArrives(long sentNanos) {
    beatUnderWay = OptionalLong.empty();
    if (followerConfirms) {
      again.run();
      follower.observer().confirmsBeat(asked, reply);
      send(follower, leader, () -> echoArrives(sentNanos));
    } else {
      send(follower, leader, this::reportEnd);
    }
  }

  /**
   * The transport's thread may confirm a beat just before the end takes effect. A driver that has
   * read the time of the latest beat before this call then misses a promise.
   */
  void endByFollower() {
    if (followerConfirms && beatUnderWay.isPresent() && random.nextBoolean()) {
      beatArrives(beatUnderWay.getAsLong());
    }
    followerConfirms = false;
    send(follower, leader, this::reportEnd);
  }

  private boolean send(NodeProcess from, NodeProcess to, Runnable arrival) {
    return cluster
        .network()
        .send(from.node().index(), to.node().index(), () -> to.platform().run(arrival));
  }
}
