/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.transport.socket.frame.CorrelationId;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.limit.ProtocolException;
import io.github.election4j.transport.socket.log.Log;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The leader's side of repeated heartbeats on one outbound connection (design, section 4 rule 16,
 * Repetition). It sends beats that name the repeated calls, and passes each confirmation in an echo
 * to the receiver of that call. {@link RepeatedReplies} is the follower's side.
 *
 * <p>A bit of an echo stands for a position in one beat, and each beat is remembered with its calls
 * and its send time until the echo comes. So a bit cannot confirm another call than the one that
 * the follower was asked about, whatever has begun or ended since, and no time comes from the wire.
 *
 * <p>For the event loop, except for the action that {@link #add} returns.
 */
final class RepeatedCalls {

  /** Bounds a beat at 8 KiB. More calls take several beats, which leave together. */
  static final int MAX_CALLS_PER_BEAT = 1_024;

  /** A peer that leaves a beat without an echo for so many intervals gets plain requests again. */
  private static final int MAX_SILENT_INTERVALS = 20;

  private final EventLoop loop;
  private final FrameSender sender;
  private final NavigableMap<Long, Entry> byCorrelation = new ConcurrentSkipListMap<>();

  /** In the order in which they were sent, which is that of their echoes. */
  private final Queue<SentBeat> unanswered = new ArrayDeque<>();

  private long lastBeatNumber;

  /** When the next beat is due; empty if none is scheduled. */
  private OptionalLong nextBeatNanos = OptionalLong.empty();

  private EventLoop.Timer nextBeat = EventLoop.Timer.NONE;

  private static final class Entry {

    private final long correlation;
    private final long intervalNanos;
    private final ReplyReceiver receiver;

    /** Keeps the echo of an earlier beat from a receiver that knows of the end. */
    private volatile boolean ended;

    Entry(long correlation, long intervalNanos, ReplyReceiver receiver) {
      this.correlation = correlation;
      this.intervalNanos = intervalNanos;
      this.receiver = receiver;
    }
  }

  private record SentBeat(long number, long sentNanos, List<Entry> calls) {}

  RepeatedCalls(EventLoop loop, FrameSender sender) {
    this.loop = loop;
    this.sender = sender;
  }

  /** Repeats a call at its interval or more often, until the returned action runs. */
  Runnable add(long correlation, long intervalNanos, ReplyReceiver receiver) {
    Entry entry = new Entry(correlation, intervalNanos, receiver);
    byCorrelation.put(correlation, entry);
    scheduleBeat(intervalNanos);
    return () -> cancel(entry);
  }

  /** The frame only frees the follower's entry: no later beat names the call. */
  private void cancel(Entry entry) {
    if (remove(entry)) {
      sender.send(Frame.refused(entry.correlation, "the request is not repeated any longer"));
    }
  }

  private boolean remove(Entry entry) {
    entry.ended = true;
    return byCorrelation.remove(entry.correlation, entry);
  }

  /** The follower has announced the end of a repetition. */
  void onEnded(long correlation) {
    Entry entry = byCorrelation.get(correlation);
    if (entry != null) {
      end(entry);
    }
  }

  void onStreamEnded(int stream) {
    // A follower repeats nothing, and its failover would spend 5 ms on loading the map's views.
    if (!byCorrelation.isEmpty()) {
      CorrelationId.ofStream(byCorrelation, stream).values().forEach(this::end);
    }
  }

  private void end(Entry entry) {
    try {
      if (remove(entry)) {
        entry.receiver.repliesNoMore();
      }
    } catch (RuntimeException | Error failed) {
      Log.SHARED.warning("A reply callback failed when a repeated heartbeat ended", failed);
    }
  }

  /**
   * Schedules a beat at the next multiple of the interval, unless an earlier one is due. All
   * connections of a process therefore beat together, and wake the loop once.
   */
  private void scheduleBeat(long intervalNanos) {
    long now = loop.nanoTime();
    long due = now + intervalNanos - Math.floorMod(now, intervalNanos);
    if (nextBeatNanos.isEmpty() || due - nextBeatNanos.getAsLong() < 0) {
      nextBeat.cancel();
      nextBeatNanos = OptionalLong.of(due);
      nextBeat = loop.schedule(new Deadline(loop, due), this::beat);
    }
  }

  private void beat() {
    nextBeatNanos = OptionalLong.empty();
    List<Entry> calls = List.copyOf(byCorrelation.values());
    if (calls.isEmpty()) {
      unanswered.clear();
      return;
    }
    long intervalNanos = Long.MAX_VALUE;
    for (Entry call : calls) {
      intervalNanos = Math.min(intervalNanos, call.intervalNanos);
    }
    if (silentNanos() / MAX_SILENT_INTERVALS > intervalNanos) {
      // The elections send plain heartbeats next, and those fail with the cause of the silence.
      unanswered.clear();
      calls.forEach(this::end);
      return;
    }
    scheduleBeat(intervalNanos);
    for (int from = 0; from < calls.size(); from += MAX_CALLS_PER_BEAT) {
      sendBeat(calls.subList(from, Math.min(calls.size(), from + MAX_CALLS_PER_BEAT)));
    }
  }

  private long silentNanos() {
    SentBeat oldest = unanswered.peek();
    return oldest == null ? 0 : loop.nanoTime() - oldest.sentNanos();
  }

  private void sendBeat(List<Entry> calls) {
    long[] correlations = new long[calls.size()];
    for (int position = 0; position < correlations.length; position++) {
      correlations[position] = calls.get(position).correlation;
    }
    // Safety: a lease counts from this time, so it is read before any byte of the beat leaves.
    SentBeat beat = new SentBeat(++lastBeatNumber, loop.nanoTime(), calls);
    unanswered.add(beat);
    sender.sendNow(Frame.beat(beat.number(), correlations));
  }

  /** Counts the calls that an echo confirms, and ends the repetition of the others in its beat. */
  void onEcho(Frame echo) throws ProtocolException {
    if (echo.correlation() > lastBeatNumber) {
      throw new ProtocolException(
          "echo answers beat %d; expected at most %d"
              .formatted(echo.correlation(), lastBeatNumber));
    }
    SentBeat beat = unanswered.peek();
    while (beat != null && beat.number() <= echo.correlation()) {
      unanswered.remove();
      // An earlier beat gets no echo if the connection had no room for it.
      if (beat.number() == echo.correlation()) {
        count(beat, echo.confirmedPositions());
      }
      beat = unanswered.peek();
    }
  }

  private void count(SentBeat beat, BitSet confirmed) {
    for (int position = 0; position < beat.calls().size(); position++) {
      Entry call = beat.calls().get(position);
      if (!confirmed.get(position)) {
        end(call);
      } else if (!call.ended) {
        confirm(call, beat.sentNanos());
      }
    }
  }

  private static void confirm(Entry call, long sentNanos) {
    try {
      call.receiver.repliedAgain(sentNanos);
    } catch (RuntimeException | Error failed) {
      Log.SHARED.warning("A reply callback failed on a repeated heartbeat", failed);
    }
  }
}
