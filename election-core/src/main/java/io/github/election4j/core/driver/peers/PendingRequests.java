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
 * The requests of peers that have no reply yet. Most get it in the step that takes them; a vote
 * gets it when it is durable. Confined to the executor.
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

  /** Keeps a request until its reply, and returns the input that gives it to the machine. */
  public Input add(
      PeerRequest request, Input.Caller caller, RequestHandler.Answer answer, long receivedNanos) {
    lastNumber++;
    byNumber.put(lastNumber, new Pending(request, caller.address(), answer, receivedNanos));
    return new Input.RequestReceived(lastNumber, request, caller);
  }

  /** Sends a reply that the machine has emitted in the step of {@code input}. */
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
