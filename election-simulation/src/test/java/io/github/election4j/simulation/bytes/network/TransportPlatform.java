/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.network;

import io.github.election4j.internal.adapter.Router;
import io.github.election4j.simulation.bytes.RunContext;
import io.github.election4j.simulation.bytes.SimulatedProcess;
import io.github.election4j.simulation.bytes.SimulatedThread;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.transport.socket.connection.Timeouts;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.io.Resolver;
import io.github.election4j.transport.socket.io.SocketPlatform;
import io.github.election4j.transport.socket.io.Workers;
import io.github.election4j.transport.socket.limit.Limits;
import io.github.election4j.transport.socket.wiring.PortRegistry;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** The socket transport's platform in a simulated process. */
public final class TransportPlatform implements SocketPlatform {

  /** Fixed, because the default limits depend on the heap of the JVM that runs the seed. */
  private static final Limits LIMITS = Limits.forHeap(256L << 20);

  private final RunContext run;
  private final Network network;
  private final Resolver resolver;
  private final SimulatedProcess process;
  private final int host;

  private Optional<SimulatedThread> latestLoop = Optional.empty();

  public TransportPlatform(
      RunContext run, Network network, Resolver resolver, SimulatedProcess process, int host) {
    this.run = run;
    this.network = network;
    this.resolver = resolver;
    this.process = process;
    this.host = host;
  }

  /** Opens the transports of one process. */
  public interface Opener {
    NonBlockingTransport open(TransportContext context) throws IOException;
  }

  /** Sockets, unless the network uses datagrams. */
  public Opener newOpener() {
    if (!network.usesDatagrams()) {
      return newProvider()::open;
    }
    latestLoop = Optional.of(process.newThread());
    DatagramTransport.Endpoint endpoint =
        new DatagramTransport.Endpoint(
            host, process, latestLoop.get(), new Router(DatagramTransport.MAX_BYTES));
    network.bind(endpoint);
    return context -> new DatagramTransport(run, network, resolver, endpoint, context);
  }

  /** The real transport. It binds the literal address, because a name may lead elsewhere. */
  public SocketProvider newProvider() {
    Address bind = Address.parse(Address.text(Network.addressOf(host)));
    return SocketProvider.of(
        new PortRegistry(this),
        new TransportOptions(Optional.of(bind), Optional.empty(), true, LIMITS, Timeouts.DEFAULTS));
  }

  public Optional<SimulatedThread> latestLoop() {
    return latestLoop;
  }

  @Override
  public long nanoTime() {
    return process.nanoTime();
  }

  @Override
  public long nextRandom(long bound) {
    return run.dice().between(0, bound);
  }

  @Override
  public EventLoop newEventLoop(String threadName) {
    SimulatedEventLoop loop = new SimulatedEventLoop(run, network, process, host);
    latestLoop = Optional.of(loop.thread());
    return loop;
  }

  @Override
  public Workers newWorkers(String threadName) {
    return task -> process.newThread().execute(task);
  }

  @Override
  public Resolver resolver() {
    return resolver;
  }

  @Override
  public boolean isLocal(InetAddress address) {
    return address.equals(Network.addressOf(host).getAddress());
  }

  @Override
  public boolean await(CountDownLatch latch, Deadline deadline) {
    return true;
  }
}
