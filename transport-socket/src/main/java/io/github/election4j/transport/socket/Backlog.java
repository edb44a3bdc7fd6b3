/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The frames of one connection that a busy loop has read and not taken yet. Beats and echoes pass
 * them, so the work of some elections costs the others no lease. Used by the loop's thread alone.
 */
final class Backlog {

  /** For all connections of a port: some frames for each of a thousand elections. */
  static final long MAX_BYTES = 1 << 20;

  /** A frame takes so much beyond its bytes. */
  private static final int OBJECT_BYTES = 128;

  private final Port port;
  private final Queue<Frame> frames = new ArrayDeque<>();

  Backlog(Port port) {
    this.port = port;
  }

  boolean isEmpty() {
    return frames.isEmpty();
  }

  boolean hasRoom() {
    return port.backlogBytes < MAX_BYTES;
  }

  void add(Frame frame) {
    frames.add(frame);
    port.backlogBytes += OBJECT_BYTES + frame.size();
  }

  Frame remove() {
    Frame frame = frames.remove();
    port.backlogBytes -= OBJECT_BYTES + frame.size();
    return frame;
  }
}
