/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import io.github.election4j.internal.log.SharedThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The real platform: the JDK's clock, threads, selector and name service. */
public final class NioPlatform implements SocketPlatform {

  public static final NioPlatform DEFAULT =
      new NioPlatform(body -> SharedThreads.unstarted(Thread.ofPlatform().daemon(), body));

  private final ThreadFactory threads;
  private final Resolver resolver;

  /** Takes the factory of the threads for event loops and asynchronous name lookups. */
  public NioPlatform(ThreadFactory threads) {
    this.threads = threads;
    this.resolver = new SystemResolver(threads);
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long nextRandom(long bound) {
    return ThreadLocalRandom.current().nextLong(bound);
  }

  @Override
  public EventLoop newEventLoop(String threadName) throws IOException {
    ConnectErrors.initialize();
    return new NioEventLoop(threadName, threads);
  }

  @Override
  public Workers newWorkers(String threadName) {
    return new VirtualWorkers(threadName);
  }

  /** Starts a named thread for work that blocks. */
  public void startThread(String name, Runnable body) {
    Thread thread = threads.newThread(body);
    thread.setName(name);
    thread.start();
  }

  @Override
  public Resolver resolver() {
    return resolver;
  }

  /** Assumes that the address is local if the interfaces cannot be listed. */
  @Override
  public boolean isLocal(InetAddress address) {
    try {
      return address.isAnyLocalAddress()
          || address.isLoopbackAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException unknown) {
      return true;
    }
  }

  @Override
  public boolean await(CountDownLatch latch, Deadline deadline) throws InterruptedException {
    return latch.await(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
  }
}
