/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.PortUnreachableException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * Decides by the types of a transport's exception and its causes whether no process serves the
 * called address.
 *
 * <p>Only the exact classes below count, because clients also use {@link ConnectException} for
 * other failures. {@code HttpClient} makes it the cause of its timeout, and wraps a {@code
 * NoRouteToHostException} in it. Netty's timeout is a subclass. The operating system's own connect
 * timeout has the same class as a refusal, but it takes much longer than a call may take.
 */
final class Refusals {

  /** Bounds the search, because the causes of an exception may form a cycle. */
  private static final int MAX_CAUSE_DEPTH = 16;

  private static final Set<Class<?>> REFUSALS =
      Set.of(ConnectException.class, PortUnreachableException.class);

  /** {@code HttpClient} gives a refusal the cause {@link ClosedChannelException}. */
  private static final Set<Class<?>> NEUTRAL =
      Set.of(
          CompletionException.class,
          ExecutionException.class,
          IOException.class,
          UncheckedIOException.class,
          ClosedChannelException.class);

  private Refusals() {}

  static boolean isRefusal(Throwable failure) {
    List<Class<?>> telling =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .limit(MAX_CAUSE_DEPTH)
            .<Class<?>>map(Throwable::getClass)
            .filter(type -> !NEUTRAL.contains(type))
            .toList();
    return !telling.isEmpty() && REFUSALS.containsAll(telling);
  }
}
