/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * The JDK's name service. A lookup is a native call that ignores interrupts and timeouts, and would
 * pin the carrier of a virtual thread. So each one runs on a platform thread of its own.
 */
final class SystemResolver implements Resolver {

  private static final String THREAD_PREFIX = "election-socket-name-";

  private final ThreadFactory threads;

  SystemResolver(ThreadFactory threads) {
    this.threads = threads;
  }

  @Override
  public CompletableFuture<List<InetSocketAddress>> lookUpAsync(Address address) {
    CompletableFuture<List<InetSocketAddress>> result = new CompletableFuture<>();
    Thread thread =
        threads.newThread(() -> {
          try {
            result.complete(query(address));
          } catch (UnknownHostException | RuntimeException | Error failed) {
            result.completeExceptionally(failed);
          }
        });
    thread.setName(THREAD_PREFIX + address.host());
    thread.start();
    return result;
  }

  @Override
  public List<InetSocketAddress> lookUp(Address address, Deadline deadline)
      throws UnknownHostException, InterruptedException {
    try {
      return Blocking.callOnPlatformThread(
          THREAD_PREFIX + address.host(), deadline, () -> query(address));
    } catch (TimeoutException noAnswer) {
      throw unknown("DNS lookup timed out for " + address.host(), noAnswer);
    } catch (ExecutionException failed) {
      throw unknown("unknown host " + address.host(), failed);
    }
  }

  /** Looks all names up concurrently, so that a slow one does not use up the time of the others. */
  @Override
  public List<List<InetSocketAddress>> resolveAll(List<Address> addresses, Deadline deadline) {
    // Not a virtual thread, which would wait while the application's virtual threads compute.
    Executor onNewThread = task -> threads.newThread(task).start();
    List<CompletableFuture<List<InetSocketAddress>>> lookups = new ArrayList<>();
    for (Address address : addresses) {
      lookups.add(
          CompletableFuture.supplyAsync(
              () -> Resolver.super.resolveAll(List.of(address), deadline).getFirst(),
              address.literal().isPresent() ? Runnable::run : onNewThread));
    }
    return lookups.stream().map(CompletableFuture::join).toList();
  }

  private static List<InetSocketAddress> query(Address address) throws UnknownHostException {
    try {
      return Stream.of(InetAddress.getAllByName(address.host()))
          .map(each -> new InetSocketAddress(each, address.port()))
          .toList();
    } catch (UnknownHostException unknown) {
      throw unknown("unknown host " + address.host(), unknown);
    }
  }

  private static UnknownHostException unknown(String message, Exception cause) {
    UnknownHostException unknown = new UnknownHostException(message);
    unknown.initCause(cause);
    return unknown;
  }
}
