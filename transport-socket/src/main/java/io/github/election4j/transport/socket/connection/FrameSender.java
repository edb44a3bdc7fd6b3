/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.transport.socket.frame.Frame;

/** The sending side of a connection. No method blocks; false means that the frame was dropped. */
interface FrameSender {

  /** Queues a frame, which leaves at the end of the calling thread's turn. From any thread. */
  boolean send(Frame frame);

  /** Writes a frame and all queued ones at once, because leases depend on it. On the loop. */
  boolean sendNow(Frame frame);
}
