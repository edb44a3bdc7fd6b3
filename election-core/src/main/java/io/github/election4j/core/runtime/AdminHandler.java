/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNullElse;

import io.github.election4j.ElectionException;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Leader;
import io.github.election4j.NotLeaderException;
import io.github.election4j.PeerStatus;
import io.github.election4j.PeerStatus.Kind;
import io.github.election4j.PeerStatus.RoundTrip;
import io.github.election4j.core.driver.context.Eligibility;
import io.github.election4j.core.driver.context.TimesInForce;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.monitor.OperatorMessages;
import io.github.election4j.internal.report.MemberReport;
import io.github.election4j.internal.report.StatusFlags;
import io.github.election4j.spi.RequestHandler.Answer;
import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.Speaker;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.ControlReply;
import io.github.election4j.wire.ControlReply.OrderReply;
import io.github.election4j.wire.ControlReply.Outcome;
import io.github.election4j.wire.ControlReply.PeersReply;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.ControlRequest;
import io.github.election4j.wire.MemberRole;
import io.github.election4j.wire.PeerReport;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.WireCodec;
import io.github.election4j.wire.WireLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Answers the queries of operators, and executes their commands if their origin is allowed. */
final class AdminHandler {

  /**
   * If a reply is too large, voters with a trouble are omitted last, because {@code status --all}
   * must see them.
   */
  private static final Comparator<PeerStatus> ORDER_OF_OMISSION =
      Comparator.comparing(peer -> peer.member().voter() && peer.trouble().isPresent());

  private final DefaultElection election;
  private final Components parts;

  AdminHandler(DefaultElection election) {
    this.election = election;
    parts = election.parts();
  }

  void receive(ControlRequest request, Origin origin, Answer answer) {
    switch (request) {
      case ControlRequest.StatusRequest ignored -> answer.reply(status(origin));
      case ControlRequest.PeersRequest ignored -> answer.reply(peers(origin));
      // A command blocks, so the transport gives it a thread.
      default -> answer.workOut(() -> authorizeAndExecute(request, origin));
    }
  }

  private static boolean isOperator(Origin origin) {
    return origin.speaker() instanceof Speaker.Proved proved && proved.operator();
  }

  // ---- queries

  /**
   * The status for everybody. Identities are not shown, because they tell a member from an
   * impostor. Addresses are shown on the member's own machine, and to a proved operator.
   */
  private StatusReply status(Origin origin) {
    NodeView view = parts.view().current();
    long remainingNanos = parts.view().remainingNanos(view.term());
    boolean showAddresses = origin.loopback() || isOperator(origin);
    StatusFlags flags =
        new StatusFlags(parts.monitor().isStalled(), parts.monitor().isHandingOver());
    return new StatusReply(
        new Sender(parts.self(), flags.encode(), ConfigurationMember.UNKNOWN_IDENTITY),
        MemberRole.valueOf(view.role().name()),
        view.term(),
        view.leader().map(Leader::id),
        remainingNanos > 0,
        Math.min(remainingNanos, WireLimits.MAX_PROMISE_NANOS),
        view.cluster()
            .configuration()
            .mapMembers(
                member ->
                    new ConfigurationMember(
                        member.id(),
                        showAddresses ? member.address() : "",
                        member.priority(),
                        member.voter(),
                        ConfigurationMember.UNKNOWN_IDENTITY)));
  }

  /** How this member sees the others; for operators only, because it shows their addresses. */
  private ControlReply peers(Origin origin) {
    if (!isAllowed(origin)) {
      return reply(Outcome.NOT_ALLOWED, describeAllowed());
    }
    ElectionStatus status = election.status();
    MemberReport own = ownReport();
    List<PeerReport> peers =
        new ArrayList<>(status.peers().stream().map(AdminHandler::report).toList());
    Function<Map<String, Long>, PeersReply> withNumbers =
        numbers -> new PeersReply(parts.self(), status.diagnosis().map(this::clip), peers, numbers);
    WireCodec codec = new WireCodec(parts.settings().group());
    for (PeerStatus peer : status.peers().stream().sorted(ORDER_OF_OMISSION).toList()) {
      if (codec.encode(withNumbers.apply(own.encode(0))).length <= maxReplyBytes()) {
        break;
      }
      peers.remove(report(peer));
    }
    int usedBytes = codec.encode(withNumbers.apply(Map.of())).length;
    return withNumbers.apply(own.encode(maxReplyBytes() - usedBytes));
  }

  private int maxReplyBytes() {
    return parts.driver().settings().messageLimit().maxBytes();
  }

  private MemberReport ownReport() {
    TimesInForce times = parts.driver().times();
    return new MemberReport(
        election.namedCounters().byName(),
        Optional.of(MemberReport.Times.of(times.timing(), Duration.ofNanos(times.promiseNanos()))),
        parts.driver().ineligibility().stream().sorted().map(Eligibility.Reason::key).toList(),
        parts.monitor().cautions());
  }

  private static PeerReport report(PeerStatus peer) {
    return new PeerReport(
        peer.member().id(),
        peer.member().address(),
        new PeerReport.Contact(
            nanos(peer.sinceContact()), nanos(peer.roundTrip().map(RoundTrip::latest))),
        peer.trouble()
            .map(
                trouble ->
                    OperatorMessages.truncate(trouble.detail(), PeerReport.MAX_TROUBLE_BYTES)),
        peer.trouble().filter(trouble -> trouble.kind() == Kind.OTHER_DISK).isPresent());
  }

  private static OptionalLong nanos(Optional<Duration> time) {
    return time.map(known -> OptionalLong.of(Math.max(0, known.toNanos())))
        .orElse(OptionalLong.empty());
  }

  // ---- commands

  private boolean isAllowed(Origin origin) {
    return switch (parts.settings().handOver().allowAdmin()) {
      case LOOPBACK -> origin.loopback();
      case TLS -> isOperator(origin);
      case NONE -> false;
    };
  }

  private String describeAllowed() {
    return switch (parts.settings().handOver().allowAdmin()) {
      case LOOPBACK -> "only from its own machine (allow-admin loopback)";
      case TLS -> "only from clients with an operator certificate (allow-admin tls)";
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
              "Admin command %s refused: %s."
                  .formatted(command.getClass().getSimpleName(), detail));
      return reply(Outcome.NOT_ALLOWED, detail);
    }
    parts
        .log()
        .info(
            "admin command " + command.getClass().getSimpleName(),
            "Admin command received: " + command);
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
        case ControlRequest.StatusRequest ignored ->
            reply(Outcome.INVALID, "a status request is not an admin command");
        case ControlRequest.PeersRequest ignored ->
            reply(Outcome.INVALID, "a peers request is not an admin command");
        case ControlRequest.ResignRequest ignored -> leads(election.resign(timeout));
        case ControlRequest.TransferRequest transfer ->
            leads(election.transferTo(transfer.successor(), timeout));
        case ControlRequest.ResetRequest ignored -> {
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

  private OrderReply leads(Leader next) {
    return reply(
        Outcome.DONE, "'%s' leads term %d".formatted(next.id(), next.term()), Optional.of(next));
  }

  private OrderReply reply(Outcome outcome, String detail) {
    return reply(outcome, detail, parts.view().current().leader());
  }

  private OrderReply reply(Outcome outcome, String detail, Optional<Leader> leader) {
    return new OrderReply(outcome, clip(detail), leader.map(Leader::id));
  }

  private static String text(Exception fault) {
    return requireNonNullElse(fault.getMessage(), fault.toString());
  }

  /** Leaves room for the rest of the reply, even if the transport has a small limit. */
  private String clip(String text) {
    return OperatorMessages.truncate(
        text, Math.min(WireLimits.MAX_TEXT_BYTES, maxReplyBytes() / 3));
  }
}
