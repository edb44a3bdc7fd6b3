/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Lets tests of other packages observe and break the real platform. */
public final class NioInternals {

  private NioInternals() {}

  private static Set<SelectionKey> keys(EventLoop loop) {
    try {
      return ((NioEventLoop) loop).selector().keys();
    } catch (ClosedSelectorException closed) {
      return Set.of();
    }
  }

  /** The number of registered sockets, including the one that listens. */
  public static int sockets(EventLoop loop) {
    return keys(loop).size();
  }

  /** The handlers of one type, also those of channels that were closed since the last select. */
  public static <T> List<T> handlers(EventLoop loop, Class<T> type) {
    return keys(loop).stream()
        .map(SelectionKey::attachment)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  /** Waits until a real loop has run the tasks that it has now. The loop itself cannot wait. */
  public static void awaitTasks(EventLoop loop) {
    if (loop instanceof NioEventLoop real && !real.inEventLoop()) {
      AtomicBoolean done = new AtomicBoolean();
      real.execute(() -> done.set(true));
      Await.until("the loop has run its tasks", () -> done.get() || real.runningThread().isEmpty());
    }
  }

  /** Makes the loop fail. */
  public static void closeSelector(EventLoop loop) throws IOException {
    ((NioEventLoop) loop).selector().close();
  }

  /** Closes the listening socket behind the transport's back, as some systems do. */
  public static void closeListeningSocket(EventLoop loop) throws IOException {
    for (SelectionKey key : keys(loop)) {
      if (key.channel() instanceof ServerSocketChannel server) {
        server.close();
      }
    }
  }

  public static long turns(EventLoop loop) {
    return ((NioEventLoop) loop).turns();
  }

  /** The name of the loop's thread if it runs, and "workers" if any worker runs. */
  public static List<String> threads(EventLoop loop, Workers workers) {
    try {
      boolean idle = workers.awaitIdle(Deadline.after(Clock.SYSTEM, Duration.ZERO));
      return Stream.concat(
              ((NioEventLoop) loop).runningThread().stream(),
              idle ? Stream.empty() : Stream.of("workers"))
          .toList();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }
}
