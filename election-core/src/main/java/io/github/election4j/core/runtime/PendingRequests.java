/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Verdict;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The requests of peers that have no answer yet, and the answer to the leader that the transport
 * gives again (design, section 4 rule 16). Used within steps alone, except for the repetitions.
 */
final class PendingRequests {

  private static final String TAKES_NO_PART = "this member takes no part in elections";

  private final GroupDriver driver;
  private final Clock clocks;
  private final Metrics metrics;

  /** A vote is answered when it is durable. */
  private final Map<Long, Asked> asked = new HashMap<>();

  private long numbers;

  /** The request that the present step answers. */
  private long answering;

  private Optional<RepeatedReply> repeated = Optional.empty();

  /**
   * The reply to the leader's heartbeat, while the transport repeats it. Each has its own times,
   * because the transport may still report a beat of one that has ended.
   */
  private final class RepeatedReply {

    private final Heartbeat heartbeat;
    private final PeerClient.PeerStats leader;
    private Runnable end = () -> {};

    /** When the latest beat came. Volatile: the guarantee of {@code replyAgain} depends on that. */
    private volatile long heardNanos = clocks.nanoTime();

    /** When the latest beat came that the machine knows of. */
    private long toldNanos = heardNanos;

    RepeatedReply(Heartbeat heartbeat, PeerClient.PeerStats leader) {
      this.heartbeat = heartbeat;
      this.leader = leader;
    }

    /** Runs on the transport's thread for each election and beat, so it touches few objects. */
    private void onBeat() {
      heardNanos = clocks.nanoTime();
      long now = System.nanoTime();
      leader.met(now);
      metrics.heardAgain(heartbeat, now);
    }
  }

  private record Asked(
      PeerRequest request, String origin, RequestHandler.Answer answer, long cameNanos) {}

  PendingRequests(GroupDriver driver) {
    this.driver = driver;
    clocks = driver.clocks;
    metrics = driver.metrics;
  }

  /** Gives the machine a request that came at a moment. */
  void take(
      PeerRequest request, Input.Caller caller, RequestHandler.Answer answer, long cameNanos) {
    if (driver.hasEnded()) {
      answer.refuse(TAKES_NO_PART);
      return;
    }
    numbers++;
    asked.put(numbers, new Asked(request, caller.address(), answer, cameNanos));
    answering = numbers;
    driver.process(new Input.RequestReceived(numbers, request, caller));
    answering = 0;
  }

  /** Sends an answer of the machine. It cannot stand during a write, which may change it. */
  void give(Effect.Respond respond, boolean writes) {
    Asked waiting = asked.remove(respond.number());
    if (waiting == null) {
      return;
    }
    PeerRequest request = waiting.request();
    Verdict verdict = respond.reply().header().verdict();
    Optional<PeerClient.PeerStats> peer = driver.peers.find(request.header().sender().id());
    // Only the answer to the latest input can be given again.
    if (verdict == Verdict.GRANTED
        && waiting.answer().isRepeated()
        && respond.number() == answering
        && !writes
        && request instanceof Heartbeat heartbeat
        && peer.isPresent()) {
      RepeatedReply reply = new RepeatedReply(heartbeat, peer.get());
      repeated = Optional.of(reply);
      reply.end = waiting.answer().replyAgain(respond.reply(), reply::onBeat);
    } else {
      waiting.answer().reply(respond.reply());
    }
    if (peer.isPresent()) {
      peer.get().onRequest(request.header().sender(), waiting.origin(), verdict, System.nanoTime());
    }
    metrics.answered(request, waiting.origin(), verdict, waiting.cameNanos());
  }

  /** Whether the transport gives an answer again. */
  boolean areRepeated() {
    return repeated.isPresent();
  }

  /** The time from the latest beat that the machine knows of to the latest one that has come. */
  long aheadNanos() {
    RepeatedReply reply = repeated.orElseThrow();
    return reply.heardNanos - reply.toldNanos;
  }

  /**
   * When the latest beat came, if the machine does not know of it. Ends the repetition first if the
   * input may change the reply. A timer cannot, if a new beat takes its place.
   */
  OptionalLong newsBefore(Input input) {
    RepeatedReply reply = repeated.orElseThrow();
    if (input instanceof Input.TimerFired
        ? aheadNanos() == 0
        : !driver.machine.keepsAnswer(input)) {
      reply.end.run();
      repeated = Optional.empty();
    }
    // Safety: read after the end, or the leader could count a beat that our promise omits.
    long heard = reply.heardNanos;
    if (heard == reply.toldNanos) {
      return OptionalLong.empty();
    }
    reply.toldNanos = heard;
    return OptionalLong.of(heard);
  }

  /** Refuses the requests that wait, and gives no answer again. */
  void close() {
    asked.values().forEach(waiting -> waiting.answer().refuse(TAKES_NO_PART));
    asked.clear();
    repeated.ifPresent(reply -> reply.end.run());
  }
}
