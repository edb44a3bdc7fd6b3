/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.network;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.simulation.bytes.RunContext;
import io.github.election4j.simulation.bytes.SimulatedProcess;
import io.github.election4j.simulation.bytes.SimulatedThread;
import io.github.election4j.transport.socket.io.Channel;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.io.ServerChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The event loop of one port, on a simulated thread. */
final class SimulatedEventLoop implements EventLoop {

  private final RunContext run;
  private final Network network;
  private final SimulatedProcess process;
  private final int host;
  private final SimulatedThread thread;
  private final ByteBuffer buffer = ByteBuffer.allocate(16 << 10);

  SimulatedEventLoop(RunContext run, Network network, SimulatedProcess process, int host) {
    this.run = run;
    this.network = network;
    this.process = process;
    this.host = host;
    thread = process.newThread();
  }

  SimulatedThread thread() {
    return thread;
  }

  @Override
  public long nanoTime() {
    return process.nanoTime();
  }

  @Override
  public ServerChannel bind(InetSocketAddress address, Deadline retryUntil) throws IOException {
    return network.tcp().bind(thread, address);
  }

  @Override
  public void start(Consumer<String> onFailure) {}

  @Override
  public boolean inEventLoop() {
    return thread.isRunning();
  }

  @Override
  public void execute(Runnable task) {
    thread.execute(task);
  }

  @Override
  public void executeLowPriority(Runnable task) {
    thread.execute(task);
  }

  @Override
  public Timer schedule(Deadline deadline, Runnable action) {
    AtomicBoolean cancelled = new AtomicBoolean();
    thread.executeAt(
        process.trueTimeOf(deadline.atNanos()),
        () -> {
          if (!cancelled.get()) {
            action.run();
          }
        });
    return () -> cancelled.set(true);
  }

  @Override
  public Channel openChannel() throws IOException {
    if (!process.isAlive()) {
      throw new IOException("the process has ended");
    }
    return network.tcp().open(thread, Network.addressOf(host));
  }

  @Override
  public ByteBuffer readBuffer() {
    return buffer.clear();
  }

  /** No simulated fault gives the transport a reason for this. */
  @Override
  public void fail(String reason) {
    run.findings().report(Invariant.NODE_FAILS_FOR_A_REASON, "an event loop failed: " + reason);
  }

  @Override
  public void shutdown() {
    thread.execute(() -> {
      network.tcp().closeAll(thread);
      thread.end();
    });
  }

  @Override
  public boolean awaitTermination(Deadline deadline) {
    return true;
  }
}
