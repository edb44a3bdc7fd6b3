/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNullElse;

import io.github.election4j.ElectionException;
import io.github.election4j.Leader;
import io.github.election4j.NotLeaderException;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.monitor.OperatorMessages;
import io.github.election4j.spi.RequestHandler.Answer;
import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.Speaker;
import io.github.election4j.wire.ControlReply;
import io.github.election4j.wire.ControlReply.OrderReply;
import io.github.election4j.wire.ControlReply.Outcome;
import io.github.election4j.wire.ControlRequest;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Answers the queries of operators, and executes their commands if their origin is allowed. */
final class AdminHandler {

  private final DefaultElection election;
  private final Components parts;
  private final StatusQueries queries;

  AdminHandler(DefaultElection election) {
    this.election = election;
    parts = election.parts();
    queries = new StatusQueries(parts.view(), parts.monitor(), parts.driver());
  }

  void receive(ControlRequest request, Origin origin, Answer answer) {
    switch (request) {
      case ControlRequest.StatusRequest _ ->
          answer.reply(queries.status(origin.loopback() || isOperator(origin)));
      case ControlRequest.PeersRequest _ -> answer.reply(peers(origin));
      // A command blocks, so the transport gives it a thread.
      default -> answer.workOut(() -> authorizeAndExecute(request, origin));
    }
  }

  private static boolean isOperator(Origin origin) {
    return origin.speaker() instanceof Speaker.Proved proved && proved.operator();
  }

  /** For operators only, because the reply shows the addresses of the other members. */
  private ControlReply peers(Origin origin) {
    return isAllowed(origin)
        ? queries.peers(election.namedCounters())
        : reply(Outcome.NOT_ALLOWED, describeAllowed());
  }

  // ---- commands

  private boolean isAllowed(Origin origin) {
    return switch (parts.plan().members().allowAdmin()) {
      case LOOPBACK -> origin.loopback();
      case TLS -> isOperator(origin);
      case NONE -> false;
    };
  }

  private String describeAllowed() {
    return switch (parts.plan().members().allowAdmin()) {
      case LOOPBACK -> "only from its own machine (allow-admin loopback)";
      case TLS -> "only with an operator certificate or credential (allow-admin tls)";
      case NONE -> "from nobody (allow-admin none)";
    };
  }

  /** Blocks until the command has ended. */
  private OrderReply authorizeAndExecute(ControlRequest command, Origin origin)
      throws RequestRefusedException {
    if (!isAllowed(origin)) {
      String detail =
          "member '%s' accepts admin commands %s; this one came from %s"
              .formatted(parts.self(), describeAllowed(), origin.address());
      parts
          .log()
          .warning(
              "admin command refused",
              "Admin command '%s' refused: %s.".formatted(name(command), detail));
      return reply(Outcome.NOT_ALLOWED, detail);
    }
    parts
        .log()
        .info(
            "admin command " + name(command), "Admin command received: " + describe(command) + ".");
    OrderReply reply = execute(command);
    parts
        .log()
        .info(
            "admin command " + reply.outcome(),
            "Admin command ended with %s: %s".formatted(reply.outcome(), reply.detail()));
    return reply;
  }

  private OrderReply execute(ControlRequest command) throws RequestRefusedException {
    // A resignation without a successor is followed by an ordinary election.
    Duration timeout = parts.driver().closeTimeout().plus(parts.driver().longestFailover());
    try {
      return switch (command) {
        case ControlRequest.StatusRequest _ ->
            reply(Outcome.INVALID, "a status request is not an admin command");
        case ControlRequest.PeersRequest _ ->
            reply(Outcome.INVALID, "a peers request is not an admin command");
        case ControlRequest.ResignRequest _ -> leads(election.resign(timeout), false);
        case ControlRequest.TransferRequest transfer ->
            leads(election.transferTo(transfer.successor(), timeout), true);
        case ControlRequest.ResetRequest _ -> {
          election.reset();
          yield reply(Outcome.DONE, "member '%s' waits for an election".formatted(parts.self()));
        }
        case ControlRequest.UpdateMembersRequest update -> {
          election
              .membersCommand()
              .run(
                  update.members().stream().map(Configurations::member).toList(),
                  update.basedOn(),
                  parts.deadline(Duration.ofNanos(update.timeoutNanos())));
          yield reply(Outcome.DONE, election.membersCommand().inForce());
        }
      };
    } catch (NotLeaderException elsewhere) {
      return reply(Outcome.NOT_LEADER, text(elsewhere), elsewhere.leader());
    } catch (MembersCommand.OutdatedException meanwhile) {
      return reply(Outcome.OUTDATED, text(meanwhile));
    } catch (ElectionException impossible) {
      return reply(Outcome.INVALID, text(impossible));
    } catch (TimeoutException late) {
      return reply(Outcome.NOT_FINISHED, text(late));
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
      throw new RequestRefusedException("the member is closing");
    } catch (IllegalStateException ended) {
      throw new RequestRefusedException(text(ended));
    }
  }

  private OrderReply leads(Leader next, boolean isTransfer) {
    String verb = isTransfer && next.id().equals(parts.self()) ? "already leads" : "leads";
    String text = "'%s' %s term %d".formatted(next.id(), verb, next.term());
    return reply(Outcome.DONE, text, Optional.of(next));
  }

  private OrderReply reply(Outcome outcome, String detail) {
    return reply(outcome, detail, parts.view().current().leader());
  }

  private OrderReply reply(Outcome outcome, String detail, Optional<Leader> leader) {
    return new OrderReply(outcome, queries.clip(detail), leader.map(Leader::id));
  }

  private static String text(Exception fault) {
    return requireNonNullElse(fault.getMessage(), fault.toString());
  }

  private static String name(ControlRequest command) {
    return command
        .getClass()
        .getSimpleName()
        .replaceAll("Update|Request", "")
        .toLowerCase(Locale.ROOT);
  }

  /** Returns the command as an operator would type it. */
  private static String describe(ControlRequest command) {
    return switch (command) {
      case ControlRequest.TransferRequest transfer -> "transfer --to " + transfer.successor();
      case ControlRequest.UpdateMembersRequest update ->
          "members set "
              + OperatorMessages.format(
                  update.members().stream().map(Configurations::member).toList(), " ");
      default -> name(command);
    };
  }
}
