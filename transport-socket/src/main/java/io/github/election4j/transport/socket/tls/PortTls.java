/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.tls;

import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.Channel;
import io.github.election4j.transport.socket.io.Clock;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.limit.Rejections;
import io.github.election4j.transport.socket.log.Failures;
import io.github.election4j.transport.socket.log.Log;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * TLS for the connections of one port. One thread, which lives while there are handshakes and a
 * second longer, does all that takes long, in the order in which it comes: a flood of handshakes
 * takes that thread alone, and the connections that stand go on.
 *
 * <p>A handshake looks whether the files of TLS have changed, at most once in a while. Files that
 * cannot be used change nothing. A disk may hang, and no handshake waits for one for long: the look
 * is taken by a thread of its own, and until it ends the keys that were read last count.
 */
public final class PortTls {

  private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(1);
  private static final long MAX_RELOAD_WAIT_MILLIS = 100;

  /** Reads the files if they have changed, and makes sure that all speakers can use them. */
  interface Reader {
    Keys read(List<Hello> members) throws IOException;
  }

  private final TlsConfig config;

  /** All members of this process that speak with it. */
  private final List<Hello> members = new CopyOnWriteArrayList<>();

  private final Reader reader;

  private final Duration reloadInterval;
  private final ThreadPoolExecutor handshakes;

  private volatile Keys keys;

  /** Used by the thread of the handshakes alone, and so is the next. */
  private Future<Void> reloading = CompletableFuture.completedFuture(null);

  private Deadline nextReload;

  /** The last fault of the files that was told; used by the thread that looks. */
  private volatile String reportedError = "";

  /** Reads the files for a port whose first member this is. Blocks. */
  public PortTls(Hello first, TlsConfig config) throws IOException {
    this(first, config, config::read, RELOAD_INTERVAL);
  }

  PortTls(Hello first, TlsConfig config, Reader reader, Duration reloadInterval)
      throws IOException {
    this.config = config;
    this.reader = reader;
    this.reloadInterval = reloadInterval;
    this.handshakes =
        new ThreadPoolExecutor(
            1,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> newThread("election-socket-%s-tls".formatted(first.memberId()), task),
            // Only when the port closes, and all connections with it.
            new ThreadPoolExecutor.DiscardPolicy());
    handshakes.allowCoreThreadTimeOut(true);
    members.add(first);
    this.keys = reader.read(members);
    this.nextReload = Deadline.after(Clock.SYSTEM, reloadInterval);
  }

  private static Thread newThread(String name, Runnable task) {
    return Thread.ofPlatform().daemon().name(name).unstarted(task);
  }

  /** Another member of this process speaks with it too. */
  public void addMember(Hello own) throws IOException {
    config.read(List.of(own));
    members.add(own);
  }

  public void removeMember(Hello own) {
    members.remove(own);
  }

  /**
   * The keys for a new handshake. Waits for a tenth of a second at most, and mostly not at all. On
   * the thread of the handshakes.
   */
  Keys keys() {
    if (reloading.isDone() && nextReload.remainingNanos() <= 0) {
      nextReload = Deadline.after(Clock.SYSTEM, reloadInterval);
      reloading =
          CompletableFuture.runAsync(
              this::reload, task -> newThread("election-socket-tls-files", task).start());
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
      String error = Failures.describe(unusable);
      if (!error.equals(reportedError)) {
        reportedError = error;
        Log.SHARED.add(
            Level.WARNING,
            "The files of TLS have changed and cannot be used; the keys that they held go on"
                + " counting: %s",
            error);
      }
    }
  }

  /** The end of the certificate with which new connections are made, if it is known. */
  public Optional<Instant> certificateExpiry() {
    return keys.own().map(certificate -> certificate.getNotAfter().toInstant());
  }

  /** Warns that the own certificate ends soon: once for each of the days that are told. */
  public void checkExpiry(Rejections rejections) {
    handshakes.execute(
        () ->
            keys()
                .expiryWarning(Instant.now())
                .ifPresent(due -> rejections.warnOnce(due, "TLS: " + due)));
  }

  public void shutdown() {
    handshakes.shutdownNow();
  }

  public boolean awaitTermination(Deadline deadline) throws InterruptedException {
    return handshakes.awaitTermination(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
  }

  /** Begins TLS on a connected channel. For the parameters see {@link TlsChannel}. */
  public TlsChannel wrap(
      Channel channel, boolean client, ReentrantLock writeLock, Runnable resume) {
    return new TlsChannel(channel, client, writeLock, resume, config, handshakes, this::keys);
  }

  /** For tests. */
  boolean hasHandshakeThread() {
    return handshakes.getPoolSize() > 0;
  }
}
