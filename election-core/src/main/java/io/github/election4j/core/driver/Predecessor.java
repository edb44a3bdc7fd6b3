/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.wire.PeerRequest;
import java.util.OptionalLong;

/**
 * The last sign of life of another leader. When this member leads, it takes the ticks of scheduled
 * jobs before that moment as done, and runs the later ones. Confined to the executor.
 */
final class Predecessor {

  private final long heartbeatNanos;

  /** The sender of the latest heartbeat, until it is gone; or else empty. */
  private String connected = "";

  private boolean known;
  private long aliveNanos;

  Predecessor(long heartbeatNanos) {
    this.heartbeatNanos = heartbeatNanos;
  }

  /** {@code view} is the one before the step. */
  void onInput(Input input, NodeView view, long nowNanos) {
    switch (input) {
      case Input.RequestReceived received when received.request().header().term() >= view.term() ->
          onRequest(received.request(), nowNanos);
      case Input.LeaderHeard beat -> onAlive(beat.heardNanos());
      case Input.PeerSuspected suspected -> onGone(suspected.peer(), nowNanos);
      case Input.ProcessDead dead -> onGone(dead.peer(), nowNanos);
      default -> {}
    }
  }

  private void onRequest(PeerRequest request, long nowNanos) {
    String sender = request.header().sender().id();
    if (request instanceof PeerRequest.Heartbeat) {
      connected = sender;
      onAlive(nowNanos);
    } else if (request instanceof PeerRequest.TimeoutNow) {
      onGone(sender, nowNanos);
    }
  }

  /**
   * A leader that releases its lease, or whose connections close, between two heartbeats has run
   * its jobs until then. Without this rule, a run that began after the last heartbeat would be
   * repeated after a crash.
   */
  private void onGone(String peer, long nowNanos) {
    if (peer.equals(connected)) {
      connected = "";
      if (nowNanos - aliveNanos < heartbeatNanos * 3 / 2) {
        onAlive(nowNanos);
      }
    }
  }

  private void onAlive(long atNanos) {
    if (!known || atNanos - aliveNanos > 0) {
      aliveNanos = atNanos;
    }
    known = true;
  }

  OptionalLong aliveNanos() {
    return known ? OptionalLong.of(aliveNanos) : OptionalLong.empty();
  }
}
