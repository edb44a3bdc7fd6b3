/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.Member;
import io.github.election4j.cli.console.Values;
import io.github.election4j.cli.operator.Client.Answer;
import io.github.election4j.wire.ControlReply.Outcome;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.ControlRequest;
import io.github.election4j.wire.ControlRequest.ResignRequest;
import io.github.election4j.wire.ControlRequest.TransferRequest;
import java.time.Duration;
import java.util.Optional;

/**
 * Executes one {@code resign} or {@code transfer} command: finds the leader, sends the admin
 * command, and waits for the next leader, all within the client's timeout.
 */
final class HandOverAttempt {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Client client;
  private final Optional<String> successor;
  private final long deadlineNanos;

  /** Creates a transfer to {@code successor}, or a resignation if {@code successor} is empty. */
  HandOverAttempt(Client client, Optional<String> successor) {
    this.client = client;
    this.successor = successor;
    deadlineNanos = System.nanoTime() + client.timeout().toNanos();
  }

  /**
   * Performs the hand-over. The command is sent again only if the receiver replied that it is not
   * the leader, so the command is executed at most once.
   */
  Answer run() throws InterruptedException {
    ControlRequest request =
        successor.<ControlRequest>map(TransferRequest::new).orElseGet(ResignRequest::new);
    while (true) {
      ClusterReport report = client.queryAll();
      Optional<Member> named = report.namedLeader();
      if (named.filter(leader -> leader.address().isEmpty()).isPresent()) {
        // The leader's address is unknown, so this call fails immediately with a message that asks
        // the operator to supply the address.
        return client.execute(named.get(), request);
      }
      // Query the leader itself, because followers keep reporting a dead leader until their
      // election timeout expires.
      Optional<StatusReply> leader = client.queryLeader(named);
      Answer answer;
      if (leader.isPresent()) {
        answer = client.with(client.members(), timeLeft()).execute(named.orElseThrow(), request);
        if (hasOutcome(answer, Outcome.NOT_FINISHED)) {
          return awaitNext(leader.get(), answer);
        }
        if (answer.outcome().equals(Client.NO_ANSWER) && isOutOfTime()) {
          return explainTimeout(named.orElseThrow(), leader.get(), answer);
        }
        if (!hasOutcome(answer, Outcome.NOT_LEADER)) {
          return answer;
        }
      } else {
        answer =
            named.map(HandOverAttempt::unresponsiveLeader).orElseGet(() -> Answer.noLeader(report));
      }
      if (report.isRefusedByAll() || !pause()) {
        return answer;
      }
    }
  }

  /**
   * Polls until the next leader is active. Polling is needed because an election may take longer
   * than the former leader's close timeout, after which the former leader stops waiting for a
   * successor.
   */
  private Answer awaitNext(StatusReply former, Answer unfinished) throws InterruptedException {
    Client all =
        client.with(
            ClusterReport.known(client.members(), former.configuration()), client.timeout());
    while (pause()) {
      Optional<StatusReply> next =
          all.queryLeader(all.queryAll().namedLeader()).filter(StatusReply::active);
      if (next.isPresent()) {
        String id = next.get().sender().id();
        String detail = "'%s' leads term %d".formatted(id, next.get().term());
        return next.get().term() > former.term() && successor.map(id::equals).orElse(true)
            ? new Answer(Values.word(Outcome.DONE), detail, unfinished.member())
            : unfinished;
      }
    }
    return unfinished;
  }

  /**
   * Asks the leader why it has not replied. A leader replies only when its successor is known, so a
   * timeout does not show that the command was lost. Returns {@code noAnswer} unless the leader's
   * status shows an effect of the command.
   */
  private Answer explainTimeout(Member leader, StatusReply before, Answer noAnswer)
      throws InterruptedException {
    MemberAnswer after = MemberAnswer.query(leader, client.withSearchTimeout());
    if (after.isHandingOver()) {
      return Answer.handOverContinues("the command", leader);
    }
    if (after.status().filter(now -> !now.active() || now.term() > before.term()).isEmpty()) {
      return noAnswer;
    }
    return new Answer(
        Values.word(Outcome.NOT_FINISHED),
        "member '%s' has given up the leadership, but no new leader was known within --timeout; check election status"
            .formatted(leader.id()),
        noAnswer.member());
  }

  private static Answer unresponsiveLeader(Member leader) {
    return new Answer(
        Client.NO_ANSWER,
        "member '%s' at %s does not respond as the leader, although other members follow it; check election status"
            .formatted(leader.id(), leader.address()),
        Optional.of(leader.id()));
  }

  private static boolean hasOutcome(Answer answer, Outcome outcome) {
    return answer.outcome().equals(Values.word(outcome));
  }

  /**
   * Returns the time until the deadline, but at least the search timeout, so that a command sent
   * just before the deadline can still receive its reply.
   */
  private Duration timeLeft() {
    return Duration.ofNanos(
        Math.max(
            deadlineNanos - System.nanoTime(), client.withSearchTimeout().timeout().toNanos()));
  }

  /**
   * Waits for one polling interval and returns true. Returns false immediately if less than one
   * interval remains until the deadline.
   */
  private boolean pause() throws InterruptedException {
    if (isOutOfTime()) {
      return false;
    }
    Thread.sleep(POLL_INTERVAL);
    return true;
  }

  private boolean isOutOfTime() {
    return deadlineNanos - System.nanoTime() < POLL_INTERVAL.toNanos();
  }
}
