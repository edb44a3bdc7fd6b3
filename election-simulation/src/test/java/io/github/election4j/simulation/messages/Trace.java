/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.ScenarioWords;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.checks.Roster;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.VoteRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Remembers what happened last, as the objects that it happened with: they are put into words only
 * if somebody asks. It also keeps a digest of everything that ever happened, by which two runs are
 * told to be the same.
 */
public final class Trace {

  public enum Verb {
    STARTS,
    TAKES,
    DOES,
    LOSES,
    CONFIRMS_BEAT,
    COUNTS_BEAT_TO,
    FAILS_TO_DO,
    IS_CUT_SHORT,
    CRASHES,
    PAUSES,
    GOES_ON,
    SUFFERS
  }

  private final Timeline timeline;
  private final long[] times;
  private final int[] nodes;
  private final Verb[] verbs;
  private final Object[] whats;
  private long count;
  private long digest;
  private Consumer<Object> observer = what -> {};

  public Trace(Timeline timeline, int capacity) {
    this.timeline = timeline;
    this.times = new long[capacity];
    this.nodes = new int[capacity];
    this.verbs = new Verb[capacity];
    this.whats = new Object[capacity];
  }

  /** Shows an observer the object of everything that happens from now on. */
  public void observe(Consumer<Object> newObserver) {
    observer = newObserver;
  }

  public void add(int node, Verb verb, Object what) {
    observer.accept(what);
    int slot = (int) (count++ % times.length);
    times[slot] = timeline.now();
    nodes[slot] = node;
    verbs[slot] = verb;
    whats[slot] = what;
    digest =
        (digest ^ timeline.now() ^ ((long) node << 56) ^ ((long) verb.name().hashCode() << 24))
            * 0x9E3779B97F4A7C15L;
  }

  /** Differs, most probably, between runs that differ. */
  public long digest() {
    return digest;
  }

  public long count() {
    return count;
  }

  /** The last of what happened, oldest first, one line each. */
  public List<String> lines(Roster roster, int last) {
    int shown = (int) Math.min(Math.min(last, count), times.length);
    List<String> lines = new ArrayList<>(shown);
    for (long position = count - shown; position < count; position++) {
      int slot = (int) (position % times.length);
      lines.add(
          "%14.6f ms  %-2s %s"
              .formatted(
                  times[slot] / (double) Nanos.MILLISECOND,
                  roster.id(nodes[slot]),
                  Words.of(verbs[slot], whats[slot])));
    }
    return lines;
  }

  /** Puts what happened into words, short enough for a line. */
  static final class Words {

    private Words() {}

    static String of(Trace.Verb verb, Object what) {
      String object =
          switch (what) {
            case Input input -> input(input);
            case Effect effect -> effect(effect);
            case PeerReply reply -> ScenarioWords.of(reply);
            case VoteRecord saved -> ScenarioWords.written(Optional.empty(), saved);
            case Long nanos -> "for %.3f ms".formatted(nanos / (double) Nanos.MILLISECOND);
            default -> what.toString();
          };
      return (verb.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + object).strip();
    }

    private static String input(Input input) {
      return switch (input) {
        case Input.RequestReceived received ->
            request(received.request()) + " from " + received.request().header().sender();
        case Input.ReplyReceived received ->
            "%s from %s to %s"
                .formatted(
                    ScenarioWords.of(received.reply()),
                    received.peer(),
                    request(received.request()));
        case Input.CallFailed failed ->
            "failure of " + request(failed.request()) + " to " + failed.peer();
        default -> input.toString();
      };
    }

    private static String effect(Effect effect) {
      return switch (effect) {
        case Effect.Persist persist -> ScenarioWords.written(Optional.empty(), persist.record());
        case Effect.Respond respond -> "answer: " + ScenarioWords.of(respond.reply());
        case Effect.Call call -> "ask " + call.peer() + ": " + request(call.request());
        case Effect.Publish publish ->
            "show %s of term %d, %s"
                .formatted(publish.view().role(), publish.view().term(), publish.view().lease());
        default -> effect.toString();
      };
    }

    private static String request(PeerRequest request) {
      return "%s (round %d)".formatted(ScenarioWords.of(request), request.header().round());
    }
  }
}
