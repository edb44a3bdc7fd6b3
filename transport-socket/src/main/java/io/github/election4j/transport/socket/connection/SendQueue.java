/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.limit.Quota;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The frames of one connection that its channel has not taken yet, in their order. Guarded by the
 * connection's write lock.
 *
 * <p>A frame that expires before its first byte is written is dropped. Otherwise a link that is too
 * slow for all requests would carry only those that have timed out, and no reply would come in
 * time. Bytes that the channel has taken, as into the kernel's buffer, are still sent.
 */
final class SendQueue {

  /** Takes as many bytes as it can without blocking. */
  interface Sink {
    void write(ByteBuffer source) throws IOException;
  }

  /** Bounds one write, which the JDK copies into a direct buffer of that size. */
  private static final int CHUNK_BYTES = 64 << 10;

  private record Entry(Frame frame, BooleanSupplier expired) {}

  private final Quota.Share quota;
  private final Deque<Entry> entries = new ArrayDeque<>();

  /** The bytes of the first frame that the channel has taken. */
  private int writtenOfFirst;

  SendQueue(Quota.Share quota) {
    this.quota = quota;
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Returns false if the quota has no room for the frame. */
  boolean offer(Frame frame, BooleanSupplier expired) {
    if (quota.tryAcquire(frame.size()).isPresent()) {
      return false;
    }
    entries.add(new Entry(frame, expired));
    return true;
  }

  /** Writes until the queue is empty or the sink is full. */
  void writeTo(Sink sink) throws IOException {
    boolean hasRoom = true;
    while (hasRoom && dropExpired()) {
      ByteBuffer chunk = nextChunk();
      try {
        sink.write(chunk);
      } finally {
        removeWritten(chunk.position());
      }
      hasRoom = !chunk.hasRemaining();
    }
  }

  /** Drops the expired frames at the front, and returns whether any frame is left. */
  private boolean dropExpired() {
    while (writtenOfFirst == 0 && !isEmpty() && entries.element().expired().getAsBoolean()) {
      quota.release(entries.remove().frame().size());
    }
    return !isEmpty();
  }

  /** Copies frames from the front, up to the next one that has expired. They stay in the queue. */
  private ByteBuffer nextChunk() {
    List<Frame> frames = new ArrayList<>();
    int size = 0;
    for (Entry entry : entries) {
      if (size >= CHUNK_BYTES || (size > 0 && entry.expired().getAsBoolean())) {
        break;
      }
      frames.add(entry.frame());
      size += entry.frame().size();
    }
    ByteBuffer chunk = ByteBuffer.allocate(size);
    frames.forEach(frame -> frame.write(chunk));
    return chunk.position(writtenOfFirst).limit(Math.min(size, writtenOfFirst + CHUNK_BYTES));
  }

  /** {@code position} counts from the start of the first frame. */
  private void removeWritten(int position) {
    writtenOfFirst = position;
    while (!isEmpty() && writtenOfFirst >= entries.element().frame().size()) {
      int size = entries.remove().frame().size();
      writtenOfFirst -= size;
      quota.release(size);
    }
  }

  void clear() {
    while (!isEmpty()) {
      quota.release(entries.remove().frame().size());
    }
    writtenOfFirst = 0;
  }
}
