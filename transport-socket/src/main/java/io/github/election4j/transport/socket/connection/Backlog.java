/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.transport.socket.frame.Frame;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The frames of one connection that a busy loop has read but not yet dispatched. Beats and echoes
 * overtake them, so the work of some elections does not cost the others their leases. Confined to
 * the event loop.
 */
public final class Backlog {

  /** The memory that the backlogs of all connections of a port take. */
  public static final class Budget {

    /** Some frames for each of a thousand elections. */
    public static final long MAX_BYTES = 1 << 20;

    private long usedBytes;

    public long usedBytes() {
      return usedBytes;
    }
  }

  /** The memory that a frame takes beyond its bytes. */
  private static final int OBJECT_BYTES = 128;

  private final Budget budget;
  private final Queue<Frame> frames = new ArrayDeque<>();

  Backlog(Budget budget) {
    this.budget = budget;
  }

  boolean isEmpty() {
    return frames.isEmpty();
  }

  boolean hasRoom() {
    return budget.usedBytes < Budget.MAX_BYTES;
  }

  void add(Frame frame) {
    frames.add(frame);
    budget.usedBytes += OBJECT_BYTES + frame.size();
  }

  Frame remove() {
    Frame frame = frames.remove();
    budget.usedBytes -= OBJECT_BYTES + frame.size();
    return frame;
  }
}
