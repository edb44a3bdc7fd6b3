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
 * 20,000 times a second in a process with 1,000 elections, so they neither lock nor allocate.
 */
public interface PeerListener {

  void onRequestSent(PeerRequest request);

  void onReply(PeerRequest request, PeerReply reply, long sentNanos, long nowNanos);

  void onCallFailed(PeerRequest request, IOException reason, long nowNanos);

  /** The peer has confirmed a beat of this leader. */
  void onBeatConfirmed(long sentNanos, long nowNanos);

  /** The peer leads, and a beat has repeated its heartbeat. */
  void onBeatHeard(PeerRequest.Heartbeat heartbeat, long nowNanos);
}
