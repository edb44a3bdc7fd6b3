/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.tls;

import io.github.election4j.internal.log.SharedThreads;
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
 * TLS for the connections of one port. The slow parts of all handshakes run in order on one thread,
 * which ends after an idle second. So a flood of handshakes does not delay the event loop.
 *
 * <p>A handshake reloads the key files if they have changed, at most once per {@link
 * #RELOAD_INTERVAL}. The reload has its own thread, because a disk may hang. The previous keys stay
 * in use until it ends, and also if the new files are unusable.
 */
public final class PortTls {

  private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(1);
  private static final long MAX_RELOAD_WAIT_MILLIS = 100;

  /** As {@link TlsConfig#read}. */
  interface Reader {
    Keys read(List<Hello> members) throws IOException;
  }

  private final TlsConfig config;

  /** The members at this port, all of which the certificate must name. */
  private final List<Hello> members = new CopyOnWriteArrayList<>();

  private final Reader reader;

  private final Duration reloadInterval;
  private final ThreadPoolExecutor handshakes;

  private volatile Keys keys;

  /** Confined to the handshake thread, as is the next. */
  private Future<Void> reloading = CompletableFuture.completedFuture(null);

  private Deadline nextReload;

  /** The last error that was logged, so that each reload does not log it again. */
  private volatile String reportedError = "";

  /** Blocks to read the files, and checks that the certificate names the first member. */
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
            // Tasks are rejected only after shutdown, which also closes their connections.
            new ThreadPoolExecutor.DiscardPolicy());
    handshakes.allowCoreThreadTimeOut(true);
    members.add(first);
    this.keys = reader.read(members);
    this.nextReload = Deadline.after(Clock.SYSTEM, reloadInterval);
  }

  private static Thread newThread(String name, Runnable task) {
    return SharedThreads.unstarted(Thread.ofPlatform().daemon().name(name), task);
  }

  /**
   * Blocks to check that the certificate also names this member. Changed files take effect at once,
   * because the previous certificate may not name it.
   */
  public void addMember(Hello own) throws IOException {
    Keys found = config.read(List.of(own));
    members.add(own);
    if (!found.equals(keys)) {
      reload();
    }
  }

  public void removeMember(Hello own) {
    members.remove(own);
  }

  /**
   * The keys for a new handshake. Waits at most {@link #MAX_RELOAD_WAIT_MILLIS} for a reload. On
   * the handshake thread.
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
        Log.SHARED.add(Level.DEBUG, "Still using the previous TLS keys: %s", later);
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
            Level.INFO, "Reloaded the TLS files and their certificate: %s", found.describeOwn());
      }
    } catch (IOException unusable) {
      String error = Failures.describe(unusable);
      if (!error.equals(reportedError)) {
        reportedError = error;
        Log.SHARED.add(
            Level.WARNING,
            "Cannot use the changed TLS files, so the previous keys stay in use: %s",
            error);
      }
    }
  }

  /** When the chain for new connections expires, if that is known. */
  public Optional<Instant> certificateExpiry() {
    return keys.expiry();
  }

  /** Warns if this side's certificate expires soon. Does not block. */
  public void checkExpiry(Rejections rejections) {
    handshakes.execute(() ->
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
