/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;

/**
 * The frames of one connection that a busy loop has read and not taken yet. Beats pass them, so the
 * work of some elections costs the others no lease. Used by the loop's thread alone.
 */
final class Backlog {

  /** For all connections of a port: some frames for each of a thousand elections. */
  static final long MOST_BYTES = 1 << 20;

  /** A frame takes so much beyond its bytes. */
  private static final int OBJECT_BYTES = 128;

  private final Port port;
  private final Queue<Frame> frames = new ArrayDeque<>();

  /** The correlation ids of the refusals among them, which end repetitions. */
  private final Set<Long> ends = new HashSet<>();

  Backlog(Port port) {
    this.port = port;
  }

  boolean isEmpty() {
    return frames.isEmpty();
  }

  boolean hasRoom() {
    return port.backlogBytes < MOST_BYTES;
  }

  void add(Frame frame) {
    frames.add(frame);
    port.backlogBytes += OBJECT_BYTES + frame.size();
    if (frame.kind == Frame.Kind.REFUSED) {
      ends.add(frame.correlation);
    }
  }

  Frame remove() {
    Frame frame = frames.remove();
    port.backlogBytes -= OBJECT_BYTES + frame.size();
    if (frame.kind == Frame.Kind.REFUSED) {
      ends.remove(frame.correlation);
    }
    return frame;
  }

  /**
   * Whether a frame waits that ends a repetition. A beat that has passed this frame must not count
   * for the repetition (design, section 4 rule 16). The key stays boxed, so most beats never read
   * it.
   */
  boolean ends(Long correlation) {
    return !ends.isEmpty()
        && (ends.contains(correlation)
            || ends.contains(CorrelationId.endOfStream(CorrelationId.stream(correlation))));
  }
}
