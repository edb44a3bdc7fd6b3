/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import java.io.IOException;

/**
 * Observes the messages to and from one peer. The transport's thread calls most methods, up to
 * 20,000 times a second in a process with 1,000 elections, so implementations must neither lock nor
 * allocate.
 */
public interface PeerListener {

  void onRequestSent(PeerRequest request);

  void onReply(PeerRequest request, PeerReply reply, long sentNanos, long nowNanos);

  void onCallFailed(PeerRequest request, IOException reason, long nowNanos);

  /** Called on the leader when the peer has confirmed a repeated heartbeat. */
  void onBeatConfirmed(long sentNanos, long nowNanos);

  /** Called on a follower when the peer, which is the leader, has repeated {@code heartbeat}. */
  void onBeatHeard(PeerRequest.Heartbeat heartbeat, long nowNanos);
}
