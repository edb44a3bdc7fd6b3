/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.spi.RequestHandler;
import io.github.election4j.transport.socket.frame.Hello;
import java.io.IOException;

/** A local member, as the target of inbound streams. On the event loop, unless a method says so. */
public interface RequestTarget {

  /** The members at a port. */
  interface Directory {

    /**
     * The member of a group. If the group has none here, returns another, whose handshake then
     * rejects the caller.
     *
     * @throws IOException if all members are closed
     */
    RequestTarget find(String group) throws IOException;

    Iterable<RequestTarget> all();
  }

  /** From any thread. */
  LocalMember local();

  /** Whether it has its handler, and knows the peers that were named before that. */
  boolean isServing();

  /** Runs an action once the member serves or is closed. */
  void whenServing(Runnable action);

  /** Whether the id is that of a peer. */
  boolean knows(String memberId);

  /** The hello with which it answers a caller. */
  Hello answerTo(Hello caller, boolean proved);

  void onStreamOpened(ServerStream stream, boolean proved);

  void onStreamClosed(ServerStream stream, boolean byPeer);

  RequestHandler handler();

  /** Runs work on a thread that may block, or {@code whenClosed} instead. From any thread. */
  void runBlocking(Runnable work, Runnable whenClosed);
}
