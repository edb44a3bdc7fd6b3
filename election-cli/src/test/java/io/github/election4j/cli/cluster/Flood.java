/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import io.github.election4j.Member;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Floods a member with connections and bytes, and keeps opening new connections. One thread drives
 * all connections, and sleeps three times as long as it works, so that the members still get
 * processor time.
 */
final class Flood {

  private static final int REST = 3;
  private static final long MIN_REST_NANOS = 3_000_000;

  /**
   * The number of loop iterations over which the connections of each kind are opened. These
   * iterations take one or two seconds in total, regardless of the number of connections.
   */
  private static final int PASSES = 250;

  /**
   * The number of connections of each kind that keep sending bytes in every loop iteration. The
   * newest connections are chosen for this.
   */
  private static final int BUSY = 8;

  /**
   * A kind of hostile connection. Each of {@code count} connections sends {@code first}, split into
   * {@code firstParts} parts. The newest connections also send {@code again} repeatedly.
   */
  record Kind(int count, byte[] first, int firstParts, byte[] again) {

    static Kind that(int count, byte[] sends) {
      return new Kind(count, sends, 1, new byte[0]);
    }

    Kind inParts(int parts) {
      return new Kind(count, first, parts, again);
    }

    Kind andAgain(byte[] more) {
      return new Kind(count, first, firstParts, more);
    }
  }

  /** One connection of the flood. The connection never reads the member's replies. */
  private static final class Visit {
    private final SocketChannel channel;
    private final Kind kind;
    private final ByteBuffer first;

    Visit(InetSocketAddress target, Kind kind) throws IOException {
      this.channel = SocketChannel.open();
      this.kind = kind;
      this.first = ByteBuffer.wrap(kind.first());
      channel.configureBlocking(false);
      channel.connect(target);
    }

    /**
     * Sends the next part of the initial bytes, and returns whether all initial bytes have been
     * sent.
     */
    boolean begin() throws IOException {
      if (!channel.finishConnect()) {
        return false;
      }
      int part = Math.ceilDiv(first.capacity(), kind.firstParts());
      first.limit(Math.min(first.capacity(), first.position() + part));
      channel.write(first);
      return first.position() == first.capacity();
    }

    void goOn() throws IOException {
      // Bytes that the channel does not accept are dropped, because the flood works even if some
      // bytes are lost.
      channel.write(ByteBuffer.wrap(kind.again()));
    }
  }

  /** All connections of one kind. */
  private static final class Crowd {
    private final Kind kind;
    private final Deque<Visit> visits = new ArrayDeque<>();
    private final Deque<Visit> beginning = new ArrayDeque<>();
    private final CountDownLatch missing;

    Crowd(Kind kind) {
      this.kind = kind;
      this.missing = new CountDownLatch(kind.count());
    }

    void visit(InetSocketAddress target) throws IOException {
      for (int i = Math.ceilDiv(kind.count(), PASSES); i > 0; i--) {
        Visit visit = new Visit(target, kind);
        visits.add(visit);
        beginning.add(visit);
        if (visits.size() > kind.count()) {
          visits.remove().channel.close();
        }
      }
    }

    void sendMore() {
      for (int i = beginning.size(); i > 0; i--) {
        Visit visit = beginning.remove();
        try {
          if (visit.begin()) {
            missing.countDown();
          } else {
            beginning.add(visit);
          }
        } catch (IOException turnedAway) {
          // The member may close a connection. That connection still counts toward the required
          // number.
          missing.countDown();
        }
      }
      visits.reversed().stream().limit(BUSY).forEach(Crowd::goOn);
    }

    private static void goOn(Visit visit) {
      try {
        if (visit.channel.isConnected()) {
          visit.goOn();
        }
      } catch (IOException turnedAway) {
        return;
      }
    }
  }

  private final InetSocketAddress target;
  private final List<Crowd> crowds;
  private final AtomicBoolean leaving = new AtomicBoolean();
  private final Thread thread;

  private Flood(Member target, List<Kind> kinds) {
    String[] address = target.address().split(":", 2);
    this.target = new InetSocketAddress(address[0], Integer.parseInt(address[1]));
    this.crowds = kinds.stream().map(Crowd::new).toList();
    this.thread = Thread.ofPlatform().name("flood").start(this::run);
  }

  /** Starts to flood one member with all the given kinds of connections. */
  static Flood of(Member target, List<Kind> kinds) {
    return new Flood(target, kinds);
  }

  private void run() {
    while (!leaving.get()) {
      long begin = System.nanoTime();
      for (Crowd crowd : crowds) {
        try {
          crowd.visit(target);
        } catch (IOException noConnection) {
          // No new connection could be opened. The existing connections continue to send.
        }
        crowd.sendMore();
      }
      LockSupport.parkNanos(Math.max(MIN_REST_NANOS, REST * (System.nanoTime() - begin)));
    }
  }

  /** Waits until the required number of connections of each kind has been opened. */
  void awaitFull() throws InterruptedException {
    for (Crowd crowd : crowds) {
      crowd.missing.await();
    }
  }

  /** Stops the flood and closes its connections. Idempotent. */
  void leave() throws IOException, InterruptedException {
    leaving.set(true);
    thread.join();
    List<Visit> all = new ArrayList<>();
    crowds.forEach(crowd -> all.addAll(crowd.visits));
    for (Visit visit : all) {
      visit.channel.close();
    }
  }
}
