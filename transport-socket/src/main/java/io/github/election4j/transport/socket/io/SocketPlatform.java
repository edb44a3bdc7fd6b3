/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.CountDownLatch;

/** All that the transport needs from the operating system of one process. For any thread. */
public interface SocketPlatform extends Clock {

  /** A random number from 0 up to, but not including, {@code bound}. */
  long nextRandom(long bound);

  /** Creates the event loop of one port. It runs nothing before {@link EventLoop#start}. */
  EventLoop newEventLoop(String threadName) throws IOException;

  /** Creates the threads on which one member works on requests that may block. */
  Workers newWorkers(String threadName);

  Resolver resolver();

  /** Whether an address belongs to this machine. Used only for messages. */
  boolean isLocal(InetAddress address);

  /**
   * Blocks until a task of an event loop has opened the latch, and returns false if the deadline
   * passes first. A platform with one thread returns true at once, and runs the task later.
   */
  boolean await(CountDownLatch latch, Deadline deadline) throws InterruptedException;
}
