/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.peers;

import io.github.election4j.core.driver.context.GroupListener;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.RepetitionRules;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Verdict;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The requests from peers that have not been answered yet. Most requests are answered as soon as
 * the state machine has processed them, but a vote is sent only when it is durable. Confined to the
 * driver's executor.
 */
public final class PendingRequests {

  public static final String ENDED = "this member has stopped";

  private final RepetitionRules rules;
  private final ReplyRepeater repeater;
  private final PeerDirectory peers;
  private final GroupListener listener;
  private final Map<Long, Pending> byNumber = new HashMap<>();
  private long lastNumber;

  private record Pending(
      PeerRequest request, String origin, RequestHandler.Answer answer, long receivedNanos) {}

  public PendingRequests(
      RepetitionRules rules, ReplyRepeater repeater, PeerDirectory peers, GroupListener listener) {
    this.rules = rules;
    this.repeater = repeater;
    this.peers = peers;
    this.listener = listener;
  }

  /**
   * Stores a request until it is answered, and returns the input that passes the request to the
   * state machine.
   */
  public Input add(
      PeerRequest request, Input.Caller caller, RequestHandler.Answer answer, long receivedNanos) {
    lastNumber++;
    byNumber.put(lastNumber, new Pending(request, caller.address(), answer, receivedNanos));
    return new Input.RequestReceived(lastNumber, request, caller);
  }

  /** Sends a reply that the state machine has emitted while processing {@code input}. */
  public void respond(Input input, Effect.Respond respond) {
    Pending pending = byNumber.remove(respond.number());
    if (pending == null) {
      return;
    }
    PeerRequest request = pending.request();
    Optional<Peer> sender = peers.find(request.header().sender().id());
    if (pending.answer().isRepeated()
        && rules.mayRepeatReply(input, respond)
        && request instanceof PeerRequest.Heartbeat heartbeat
        && sender.isPresent()) {
      repeater.begin(pending.answer(), heartbeat, respond.reply(), sender.get().listener());
    } else {
      pending.answer().reply(respond.reply());
    }
    Verdict verdict = respond.reply().header().verdict();
    listener.onRequestAnswered(request, pending.origin(), verdict, pending.receivedNanos());
  }

  public void refuseAll() {
    byNumber.values().forEach(pending -> pending.answer().refuse(ENDED));
    byNumber.clear();
  }
}
