/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Processes on the calling thread, in virtual time, over {@link SimulatedTcp}. Reads and writes
 * move a random number of bytes. Every host name resolves to loopback.
 */
public final class VirtualNetwork implements SocketPlatform, Resolver {

  private static final long LATENCY_NANOS = 100_000;
  private static final int MAX_CHUNK_BYTES = 40;

  private static final int LARGE_WINDOW_BYTES = 65_536;

  private final TimerQueue events = new TimerQueue();
  private final SimulatedTcp tcp = new SimulatedTcp(new Conditions());
  private final SplittableRandom random;
  private final Map<InetSocketAddress, IOException> connectErrors = new HashMap<>();
  private final Set<InetAddress> remoteHosts = new HashSet<>();
  private final Set<String> unknownNames = new HashSet<>();

  private final List<Runnable> heldLookups = new ArrayList<>();
  private boolean holdsLookups;
  private boolean namesResolve = true;
  private boolean partialWrites = true;
  private int connects;
  private int lookups;
  private long now;
  private long nanosPerByte;
  private int lastPort = 40_000;
  private Optional<Loop> running = Optional.empty();

  public VirtualNetwork(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** Runs all that happens within a time. */
  public void advance(Duration time) {
    long end = now + time.toNanos();
    while (now < end) {
      now = Math.min(end, now + Math.max(0, events.nanosUntilWakeUp(now)));
      events.fireDue(now, Runnable::run);
    }
  }

  /** Limits what each connection takes in each direction. */
  public void limitBandwidth(long bytesPerSecond) {
    nanosPerByte = Duration.ofSeconds(1).toNanos() / bytesPerSecond;
  }

  /** Closes the connections that a port has accepted, as a dying process does before its port. */
  public void reset(InetSocketAddress address) {
    tcp.channelsAt(address).forEach(Channel::close);
  }

  /** Lets a port close each connection as soon as it is made, and report the time of that. */
  public void resetNewConnections(InetSocketAddress address, LongConsumer onConnect) {
    ServerChannel port = tcp.boundAt(address).orElseThrow();
    tcp.intercept(address, new Closer(port::isListening, channel -> onConnect.accept(now)));
  }

  /** Lets each connect to an address fail. */
  public void failConnects(InetSocketAddress address, IOException error) {
    connectErrors.put(address, error);
  }

  /** Answers each connection with these bytes, and closes it. Needs {@link #completeWrites}. */
  public void answerWith(InetSocketAddress address, byte[] bytes) {
    tcp.intercept(
        address, new Closer(() -> true, channel -> write(channel, ByteBuffer.wrap(bytes))));
  }

  private static void write(Channel channel, ByteBuffer bytes) {
    try {
      channel.write(bytes);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Lets each write take all its bytes, so that the last frame before a close arrives. */
  public void completeWrites() {
    partialWrites = false;
  }

  public void failLookups() {
    namesResolve = false;
  }

  /** Makes each later lookup of a peer's name hang until {@link #answerHeldLookups} is called. */
  public void holdLookups() {
    holdsLookups = true;
  }

  /** Completes the lookups that have begun. Later lookups hang again. */
  public void answerHeldLookups() {
    heldLookups.forEach(Runnable::run);
    heldLookups.clear();
  }

  /** Makes a host another machine, whose address cannot be bound. */
  public void makeRemote(InetAddress host) {
    remoteHosts.add(host);
  }

  /** Lets each lookup of one name fail. */
  public void forgetName(String host) {
    unknownNames.add(host);
  }

  /** Undoes {@link #failConnects}, {@link #answerWith} and {@link #failLookups}. */
  public void repair() {
    connectErrors.clear();
    tcp.endInterceptions();
    namesResolve = true;
  }

  /** The connects that have reached their address. */
  public int connects() {
    return connects;
  }

  /** The name lookups that have begun. */
  public int lookups() {
    return lookups;
  }

  @Override
  public long nanoTime() {
    return now;
  }

  @Override
  public long nextRandom(long bound) {
    return random.nextLong(bound);
  }

  @Override
  public EventLoop newEventLoop(String threadName) {
    return new Loop();
  }

  @Override
  public Workers newWorkers(String threadName) {
    return task -> events.add(now, task);
  }

  @Override
  public Resolver resolver() {
    return this;
  }

  @Override
  public boolean isLocal(InetAddress address) {
    return !remoteHosts.contains(address);
  }

  @Override
  public boolean await(CountDownLatch latch, Deadline deadline) {
    return true;
  }

  @Override
  public CompletableFuture<List<InetSocketAddress>> lookUpAsync(Address address) {
    lookups++;
    if (holdsLookups) {
      CompletableFuture<List<InetSocketAddress>> held = new CompletableFuture<>();
      heldLookups.add(() -> held.complete(loopback(address)));
      return held;
    }
    return namesResolve && !unknownNames.contains(address.host())
        ? CompletableFuture.completedFuture(loopback(address))
        : CompletableFuture.failedFuture(new UnknownHostException(address.toString()));
  }

  @Override
  public List<InetSocketAddress> lookUp(Address address, Deadline deadline)
      throws UnknownHostException {
    if (unknownNames.contains(address.host())) {
      throw new UnknownHostException(address.toString());
    }
    return loopback(address);
  }

  private static List<InetSocketAddress> loopback(Address address) {
    return List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), address.port()));
  }

  private final class Loop implements EventLoop {

    private final Executor executor = this::execute;
    private final ByteBuffer buffer = ByteBuffer.allocate(16 << 10);
    private boolean terminated;

    private Timer at(long nanos, Runnable action) {
      return events.add(
          nanos,
          () -> {
            if (!terminated) {
              running = Optional.of(this);
              action.run();
              running = Optional.empty();
            }
          });
    }

    @Override
    public long nanoTime() {
      return now;
    }

    @Override
    public ServerChannel bind(InetSocketAddress address, Deadline retryUntil) throws IOException {
      if (!isLocal(address.getAddress())) {
        throw new BindException("Cannot assign requested address");
      }
      return tcp.bind(executor, address);
    }

    @Override
    public void start(Consumer<String> onFailure) {}

    @Override
    public boolean inEventLoop() {
      return running.equals(Optional.of(this));
    }

    @Override
    public void execute(Runnable task) {
      at(now, task);
    }

    @Override
    public void executeLowPriority(Runnable task) {
      at(now, task);
    }

    @Override
    public Timer schedule(Deadline deadline, Runnable action) {
      return at(deadline.atNanos(), action);
    }

    @Override
    public Channel openChannel() {
      return tcp.open(
          executor, new InetSocketAddress(InetAddress.getLoopbackAddress(), ++lastPort));
    }

    @Override
    public ByteBuffer readBuffer() {
      return buffer.clear();
    }

    @Override
    public void fail(String reason) {
      throw new AssertionError(reason);
    }

    @Override
    public void shutdown() {
      execute(() -> {
        tcp.closeAll(executor);
        terminated = true;
      });
    }

    @Override
    public boolean awaitTermination(Deadline deadline) {
      return true;
    }
  }

  /** Closes each connection as soon as it is made. */
  private record Closer(BooleanSupplier listening, Consumer<Channel> beforeClose)
      implements SimulatedTcp.Listener {

    @Override
    public Executor loop() {
      return Runnable::run;
    }

    @Override
    public boolean isListening() {
      return listening.getAsBoolean();
    }

    @Override
    public void add(SimulatedChannel connected) {
      beforeClose.accept(connected);
      connected.close();
    }
  }

  private final class Conditions implements SimulatedTcp.Conditions {

    @Override
    public SimulatedTcp.Pipe newPipe(InetSocketAddress from, InetSocketAddress to) {
      return new SimulatedTcp.Pipe() {
        private long busyUntil;

        @Override
        public void send(int bytes, Runnable arrival) {
          busyUntil = Math.max(busyUntil, now) + bytes * nanosPerByte;
          events.add(busyUntil + LATENCY_NANOS, arrival);
        }
      };
    }

    @Override
    public Optional<IOException> connectFailure(InetSocketAddress from, InetSocketAddress to) {
      connects++;
      return Optional.ofNullable(connectErrors.get(to));
    }

    @Override
    public int nextWindow() {
      // A small window lets a slow connection soon take no more.
      return partialWrites ? MAX_CHUNK_BYTES : LARGE_WINDOW_BYTES;
    }

    @Override
    public int readLimit(int waiting) {
      return 1 + random.nextInt(MAX_CHUNK_BYTES);
    }

    @Override
    public int writeLength(int room) {
      return partialWrites ? Math.min(room, random.nextInt(MAX_CHUNK_BYTES)) : room;
    }
  }
}
