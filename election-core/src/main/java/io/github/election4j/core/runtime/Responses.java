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
final class Responses {

  private static final String TAKES_NO_PART = "this member takes no part in elections";

  private final Group group;
  private final Clocks clocks;
  private final Observations observations;

  /** A vote is answered when it is durable. */
  private final Map<Long, Asked> asked = new HashMap<>();

  private long numbers;

  /** The request that the present step answers. */
  private long answering;

  /** Ends the repetition of the leader's heartbeat and this member's answer. */
  private Optional<Runnable> repetition = Optional.empty();

  /** When the heartbeat was repeated last. Written by the thread that reads all requests. */
  private volatile long heardNanos;

  /** When the heartbeat was repeated that the machine knows of. */
  private long toldNanos;

  private record Asked(
      PeerRequest request, String origin, RequestHandler.Answer answer, long cameNanos) {}

  Responses(Group group) {
    this.group = group;
    clocks = group.clocks;
    observations = group.observations;
  }

  /** Gives the machine a request that came at a moment. */
  void take(
      PeerRequest request, Input.Caller caller, RequestHandler.Answer answer, long cameNanos) {
    if (group.hasEnded()) {
      answer.refuse(TAKES_NO_PART);
      return;
    }
    numbers++;
    asked.put(numbers, new Asked(request, caller.address(), answer, cameNanos));
    answering = numbers;
    group.run(new Input.RequestReceived(numbers, request, caller));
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
    Optional<Peers.Contact> peer = group.peers.find(request.header().sender().id());
    // Only the answer to the latest input can be given again.
    if (verdict == Verdict.GRANTED
        && waiting.answer().isRepeated()
        && respond.number() == answering
        && !writes
        && request instanceof Heartbeat heartbeat
        && peer.isPresent()) {
      toldNanos = clocks.nanoTime();
      heardNanos = toldNanos;
      Peers.Contact leader = peer.get();
      repetition =
          Optional.of(
              waiting.answer().replyAgain(respond.reply(), () -> hearAgain(heartbeat, leader)));
    } else {
      waiting.answer().reply(respond.reply());
    }
    if (peer.isPresent()) {
      peer.get().asked(request.header().sender(), waiting.origin(), verdict, System.nanoTime());
    }
    observations.answered(request, waiting.origin(), verdict, waiting.cameNanos());
  }

  /** On the thread that reads all requests, for each election. So it touches few objects. */
  private void hearAgain(Heartbeat heartbeat, Peers.Contact leader) {
    heardNanos = clocks.nanoTime();
    long now = System.nanoTime();
    leader.met(now);
    observations.heardAgain(heartbeat, now);
  }

  /** Whether the transport gives an answer again. */
  boolean areRepeated() {
    return repetition.isPresent();
  }

  /** How much later than the machine knows the leader was heard. */
  long aheadNanos() {
    return heardNanos - toldNanos;
  }

  /**
   * When the heartbeat was repeated last, if the machine has not heard of it. The repetition ends
   * first if the machine might answer otherwise after the input.
   */
  OptionalLong newsBefore(Input input) {
    if (input instanceof Input.TimerFired
        ? heardNanos == toldNanos
        : !group.machine.keepsAnswer(input)) {
      repetition.orElseThrow().run();
      repetition = Optional.empty();
    }
    // Read after the end: the leader counts no repetition that comes later.
    long heard = heardNanos;
    if (heard == toldNanos) {
      return OptionalLong.empty();
    }
    toldNanos = heard;
    return OptionalLong.of(heard);
  }

  /** Refuses the requests that wait, and gives no answer again. */
  void close() {
    asked.values().forEach(waiting -> waiting.answer().refuse(TAKES_NO_PART));
    asked.clear();
    repetition.ifPresent(Runnable::run);
  }
}
