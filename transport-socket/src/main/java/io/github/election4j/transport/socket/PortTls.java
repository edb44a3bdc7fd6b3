/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.transport.socket.CertificateNames.Proof;
import io.github.election4j.transport.socket.ProtocolException.Fault;
import io.github.election4j.transport.socket.SocketTls.Keys;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/**
 * TLS for the connections of one port. One thread, which lives while there are handshakes and a
 * second longer, does all that takes long, in the order in which it comes: a flood of handshakes
 * takes that thread alone, and the connections that stand go on.
 *
 * <p>A handshake looks whether the files of TLS have changed, at most once in a while. Files that
 * cannot be used change nothing. A disk may hang, and no handshake waits for one for long: the look
 * is taken by a thread of its own, and until it ends the keys that were read last count.
 */
final class PortTls {

  private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(1);
  private static final long MAX_RELOAD_WAIT_MILLIS = 100;
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  /** As long as a record of TLS 1.2 may be at most, header included. */
  private static final int RECORD_BYTES = 5 + (1 << 14) + 2_048;

  /** Reads the files if they have changed, and makes sure that all speakers can use them. */
  interface Reader {
    Keys read(List<Hello> speakers) throws IOException;
  }

  private final SocketTls tls;

  /** All members of this process that speak with it. */
  private final List<Hello> members = new CopyOnWriteArrayList<>();

  private final Reader reader;
  private final ThreadFactory threads;
  private final Duration reloadInterval;
  final ThreadPoolExecutor handshakes;

  private volatile Keys keys;

  /** Used by the thread of the handshakes alone, and so is the next. */
  private Future<Void> reloading = CompletableFuture.completedFuture(null);

  private Deadline nextReload;

  /** The last fault of the files that was told; used by the thread that looks. */
  private volatile String reportedError = "";

  /** Reads the files for a port whose first member this is. Blocks. */
  PortTls(Hello first, SocketTls tls, ThreadFactory threads) throws IOException {
    this(first, tls, threads, tls::read, RELOAD_INTERVAL);
  }

  PortTls(Hello first, SocketTls tls, ThreadFactory threads, Reader reader, Duration lookEvery)
      throws IOException {
    this.tls = tls;
    this.threads = threads;
    this.reader = reader;
    this.reloadInterval = lookEvery;
    this.handshakes =
        new ThreadPoolExecutor(
            1,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> named("election-socket-%s-tls".formatted(first.memberId()), task),
            // Only when the port closes, and all connections with it.
            new ThreadPoolExecutor.DiscardPolicy());
    handshakes.allowCoreThreadTimeOut(true);
    members.add(first);
    this.keys = reader.read(members);
    this.nextReload = Deadline.after(lookEvery);
  }

  private Thread named(String name, Runnable task) {
    Thread thread = threads.newThread(task);
    thread.setName(name);
    return thread;
  }

  /** Another member of this process speaks with it too. */
  void addMember(Hello own) throws IOException {
    Keys unused = tls.read(List.of(own));
    members.add(own);
  }

  void removeMember(Hello own) {
    members.remove(own);
  }

  /**
   * The keys for a new handshake. Waits for a tenth of a second at most, and mostly not at all. On
   * the thread of the handshakes.
   */
  Keys keys() {
    if (reloading.isDone() && nextReload.remainingNanos() <= 0) {
      nextReload = Deadline.after(reloadInterval);
      reloading =
          CompletableFuture.runAsync(
              this::reload, task -> named("election-socket-tls-files", task).start());
      try {
        reloading.get(MAX_RELOAD_WAIT_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException closing) {
        Thread.currentThread().interrupt();
      } catch (ExecutionException | TimeoutException later) {
        Log.SHARED.add(Level.DEBUG, "TLS goes on with the keys that were read before: %s", later);
      }
    }
    return keys;
  }

  private void reload() {
    try {
      Keys found = reader.read(members);
      reportedError = "";
      if (!found.equals(keys)) {
        keys = found;
        Log.SHARED.add(
            Level.INFO, "The files of TLS have changed and are used: %s", found.describeOwn());
      }
    } catch (IOException unusable) {
      String fault = Failures.describe(unusable);
      if (!fault.equals(reportedError)) {
        reportedError = fault;
        Log.SHARED.add(
            Level.WARNING,
            "The files of TLS have changed and cannot be used; the keys that they held go on"
                + " counting: %s",
            fault);
      }
    }
  }

  /** The end of the certificate with which new connections are made, if it is known. */
  Optional<Instant> certificateExpiry() {
    return keys.own().map(certificate -> certificate.getNotAfter().toInstant());
  }

  /** Warns that the own certificate ends soon: once for each of the days that are told. */
  void checkExpiry(Rejections rejections) {
    handshakes.execute(
        () ->
            keys()
                .expiryWarning(Instant.now())
                .ifPresent(due -> rejections.warnOnce(due, "TLS: " + due)));
  }

  void shutdown() {
    List<Runnable> unused = handshakes.shutdownNow();
  }

  boolean awaitTermination(Deadline deadline) throws InterruptedException {
    return handshakes.awaitTermination(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
  }

  /**
   * TLS over one connection. The thread of the handshakes makes its engine, and checks and makes
   * signatures; the loop's thread never does. Until the handshake is over, nothing else is written.
   *
   * <p>The end of the connection is the end of the socket: no {@code close_notify} is sent or
   * waited for, since every frame says how long it is and nothing can be cut off unnoticed.
   */
  final class TlsChannel {

    private final SocketChannel channel;
    private final boolean client;

    /** Run, on any thread, when a read can go on. */
    private final Runnable again;

    /** What takes long. Until it is done, the engine is not touched, and nothing is read. */
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);

    private volatile Keys used = keys;
    private volatile Optional<SSLEngine> engine = Optional.empty();

    /** The proofs of the other side by group, once the handshake is over. */
    private volatile Optional<Function<String, Proof>> peer = Optional.empty();

    /** Bytes that have come and are not unwrapped, up to its position. */
    private ByteBuffer incoming = NOTHING;

    private boolean closedByOtherSide;

    /** That of the connection: held while bytes are wrapped, so that records keep their order. */
    private final ReentrantLock writeLock;

    /** Wrapped and not written yet, from its position to its limit. Guarded by the lock. */
    private ByteBuffer outgoing = NOTHING;

    /** Begins, on the loop's thread. */
    TlsChannel(SocketChannel channel, boolean client, ReentrantLock writing, Runnable again) {
      this.channel = channel;
      this.client = client;
      this.writeLock = writing;
      this.again = again;
      if (client) {
        work(this::makeEngine);
      }
    }

    boolean isSecured() {
      return peer.isPresent();
    }

    /** Whether it can use new bytes now. Asked until it is secured. */
    boolean awaitsReadable() {
      return work.isDone();
    }

    /** Whether it holds bytes that the socket has not taken. Called with the lock held. */
    boolean holdsBytes() {
      return outgoing.hasRemaining();
    }

    Proof proof(String group) {
      return peer.orElseThrow().apply(group);
    }

    /** A connection that has ended meanwhile is not worked for. */
    private void work(Runnable task) {
      work = CompletableFuture.runAsync(() -> workIfOpen(task), handshakes);
      Future<Void> unused = work.whenComplete((nothing, failed) -> again.run());
    }

    private void workIfOpen(Runnable task) {
      if (channel.isOpen()) {
        task.run();
      }
    }

    private void makeEngine() {
      used = keys();
      // Without the other side's name no session is taken up again: each connection proves anew.
      SSLEngine made = used.context().createSSLEngine();
      made.setUseClientMode(client);
      SSLParameters parameters = made.getSSLParameters();
      parameters.setProtocols(tls.protocols());
      parameters.setNeedClientAuth(true);
      made.setSSLParameters(parameters);
      try {
        made.beginHandshake();
      } catch (SSLException unusable) {
        throw new IllegalStateException("TLS cannot begin: " + unusable.getMessage(), unusable);
      }
      outgoing = ByteBuffer.allocate(made.getSession().getPacketBufferSize()).limit(0);
      engine = Optional.of(made);
    }

    private void runTasks() {
      Runnable task = engine.orElseThrow().getDelegatedTask();
      while (task != null) {
        task.run();
        task = engine.orElseThrow().getDelegatedTask();
      }
    }

    /** Reads into the target; as {@link SocketChannel#read(ByteBuffer)}. On the loop's thread. */
    int read(ByteBuffer target) throws IOException {
      if (!work.isDone()) {
        return 0;
      }
      if (work.isCompletedExceptionally()) {
        throw Failures.of(work.exceptionNow());
      }
      if (incoming.capacity() == 0) {
        incoming = ByteBuffer.allocate(RECORD_BYTES);
      }
      boolean ended = channel.read(incoming) < 0;
      requireTls();
      if (engine.isPresent()) {
        try {
          advance(engine.get(), target);
        } catch (SSLException broken) {
          sendAlert(engine.get());
          throw used.explain(broken);
        }
      } else if (incoming.position() > 0) {
        // A stranger that sends nothing costs no engine.
        work(this::makeEngine);
      }
      int count = target.position();
      if (count > 0 || !work.isDone() || !(ended || closedByOtherSide)) {
        return count;
      }
      if (isSecured()) {
        return -1;
      }
      throw new EOFException("the other side ended the connection during the handshake of TLS");
    }

    /** Kinds 20 to 23 are all records that there are. */
    private void requireTls() throws IOException {
      if (isSecured()
          || incoming.position() == 0
          || (incoming.get(0) >= 20 && incoming.get(0) <= 23)) {
        return;
      }
      if (!client) {
        String reason =
            "this member speaks TLS and nothing else: give a certificate to all members and"
                + " operators";
        int unused = channel.write(ByteBuffer.wrap(Frame.refused(0, reason).toBytes()));
      }
      throw new ProtocolException(Fault.TLS, Keys.PLAIN_PEER);
    }

    private void advance(SSLEngine running, ByteBuffer target) throws IOException {
      boolean goesOn = true;
      while (goesOn && work.isDone()) {
        HandshakeStatus status = running.getHandshakeStatus();
        if (status == HandshakeStatus.NEED_WRAP) {
          goesOn = wrapOwn(running);
        } else if (isSecured() && status != HandshakeStatus.NOT_HANDSHAKING) {
          // What was proved stays as it is.
          throw new ProtocolException(
              Fault.TLS, "it began another handshake of TLS; expected one a connection");
        } else if (status == HandshakeStatus.NEED_TASK) {
          work(this::runTasks);
        } else {
          goesOn = unwrap(running, target);
        }
      }
    }

    /** False if nothing more can be done with the bytes that have come. */
    private boolean unwrap(SSLEngine running, ByteBuffer target) throws SSLException {
      incoming.flip();
      try {
        if (!incoming.hasRemaining()) {
          return false;
        }
        SSLEngineResult result = running.unwrap(incoming, target);
        noteEnd(running, result);
        closedByOtherSide |= result.getStatus() == SSLEngineResult.Status.CLOSED;
        return result.getStatus() == SSLEngineResult.Status.OK;
      } finally {
        incoming.compact();
      }
    }

    /** Sends the handshake's own bytes; false if the socket does not take them now. */
    private boolean wrapOwn(SSLEngine running) throws SSLException {
      writeLock.lock();
      try {
        if (!drainOrDrop()) {
          return false;
        }
        SSLEngineResult result = wrap(running, NOTHING.duplicate());
        noteEnd(running, result);
        return drainOrDrop() && result.getStatus() != SSLEngineResult.Status.CLOSED;
      } finally {
        writeLock.unlock();
      }
    }

    /** Called with the lock held, when all has been written. */
    private SSLEngineResult wrap(SSLEngine running, ByteBuffer source) throws SSLException {
      outgoing.clear();
      try {
        return running.wrap(source, outgoing);
      } finally {
        outgoing.flip();
      }
    }

    /** Writes as much as the socket takes now; whether that is all. Called with the lock held. */
    boolean drain() throws IOException {
      if (outgoing.hasRemaining()) {
        int unused = channel.write(outgoing);
      }
      return !outgoing.hasRemaining();
    }

    /** A side that has gone may have said why just before: a read tells. With the lock held. */
    private boolean drainOrDrop() {
      try {
        return drain();
      } catch (IOException gone) {
        outgoing.limit(0);
        return true;
      }
    }

    private void noteEnd(SSLEngine running, SSLEngineResult result) throws SSLException {
      if (result.getHandshakeStatus() == HandshakeStatus.FINISHED && !isSecured()) {
        peer = Optional.of(tls.names().proofsOf(SocketTls.certificate(running.getSession())));
      }
    }

    /**
     * Takes as much as it can now; as {@link SocketChannel#write(ByteBuffer)}, but it may hold some
     * of it back. Called with the lock held, perhaps while another thread reads.
     */
    void write(ByteBuffer source) throws IOException {
      // When the other side has ended TLS nothing is taken, and a read tells of the end.
      while (source.hasRemaining()
          && drain()
          && wrap(engine.orElseThrow(), source).getStatus() != SSLEngineResult.Status.CLOSED) {
        boolean unused = drain();
      }
    }

    /** The other side is told of the fault if it listens; nobody waits for it. */
    private void sendAlert(SSLEngine running) {
      writeLock.lock();
      try {
        if (running.getHandshakeStatus() == HandshakeStatus.NEED_WRAP && drain()) {
          wrap(running, NOTHING.duplicate());
          boolean unused = drain();
        }
      } catch (IOException gone) {
        // A side that does not listen learns of the end from the end.
      } finally {
        writeLock.unlock();
      }
    }
  }
}
