/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.transport.socket.frame.CorrelationId;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.limit.ProtocolException;
import java.nio.LongBuffer;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * The follower's side of repeated heartbeats on one inbound connection: the replies that an echo
 * may confirm (design, section 4 rule 16, Repetition). {@link RepeatedCalls} is the leader's side.
 *
 * <p>Each bit of an echo extends a lease, so a bit must never be set for a beat that the follower's
 * election will not know of when it next votes. Two threads meet here:
 *
 * <pre>
 *   the event loop, in echo()           an election that may change its reply
 *   1. onRepeat writes the time         a. the end action writes Entry.ended
 *   2. reads Entry.ended; sets the bit  b. reads the time
 * </pre>
 *
 * <p>All four accesses are volatile. If 2 finds that the entry has not ended, then 1 came before a,
 * and b finds the time. Nothing else here matters for safety: the map only finds entries, and the
 * frame that announces an end only lets the leader send a plain heartbeat before its next beat.
 *
 * <p>{@link #add} and the action that it returns are for any thread, the rest for the event loop.
 */
final class RepeatedReplies {

  private final NavigableMap<Long, Entry> byCorrelation = new ConcurrentSkipListMap<>();
  private final Consumer<Frame> sender;

  private static final class Entry {

    private final Runnable onRepeat;
    private volatile boolean ended;

    Entry(Runnable onRepeat) {
      this.onRepeat = onRepeat;
    }
  }

  RepeatedReplies(Consumer<Frame> sender) {
    this.sender = sender;
  }

  /** Lets echoes confirm the reply to a request, until the returned action runs. */
  Runnable add(long correlation, Runnable onRepeat) {
    Entry entry = new Entry(onRepeat);
    byCorrelation.put(correlation, entry);
    return () -> end(correlation, entry);
  }

  private void end(long correlation, Entry entry) {
    entry.ended = true;
    if (byCorrelation.remove(correlation, entry)) {
      sender.accept(Frame.refused(correlation, "the reply is not repeated any longer"));
    }
  }

  /** The caller has stopped repeating a request. */
  void remove(long correlation) {
    byCorrelation.remove(correlation);
  }

  void removeStream(int stream) {
    CorrelationId.ofStream(byCorrelation, stream).clear();
  }

  /** Reports a beat to the elections that it names, and returns the echo that confirms those. */
  Frame echo(Frame beat) throws ProtocolException {
    LongBuffer named = beat.namedCalls();
    BitSet confirmed = new BitSet(named.limit());
    for (int position = 0; position < named.limit(); position++) {
      Entry entry = byCorrelation.get(named.get(position));
      if (entry != null) {
        entry.onRepeat.run();
        // Safety: read after onRepeat, or the election could end it and miss the time of this beat.
        confirmed.set(position, !entry.ended);
      }
    }
    return Frame.echo(beat.correlation(), confirmed);
  }
}
