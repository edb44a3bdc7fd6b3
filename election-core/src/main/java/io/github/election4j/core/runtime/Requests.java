/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.github.election4j.ElectionException;
import io.github.election4j.Leader;
import io.github.election4j.NotLeaderException;
import io.github.election4j.PeerStatus;
import io.github.election4j.PeerStatus.Kind;
import io.github.election4j.PeerStatus.RoundTrip;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.RequestHandler;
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
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.WireLimits;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What the transport delivers: requests of peers for the machine, orders and questions of
 * operators, and evidence.
 */
final class Requests implements RequestHandler {

  private final GroupDriver driver;
  private final DefaultElection node;
  private final AtomicBoolean warned = new AtomicBoolean();

  Requests(GroupDriver driver, DefaultElection node) {
    this.driver = driver;
    this.node = node;
  }

  @Override
  public void receive(Request request, Origin origin, Answer answer) {
    if (request instanceof PeerRequest peer) {
      // On the way of each heartbeat, so there is no lambda and no switch over types.
      Optional<String> objection = objectionTo(peer, origin);
      if (objection.isPresent()) {
        answer.refuse(objection.get());
      } else {
        boolean proved = origin.speaker() instanceof Speaker.Proved;
        driver.receive(peer, new Input.Caller(origin.address(), proved), answer);
      }
    } else if (request instanceof ControlRequest.StatusRequest) {
      answer.reply(status(origin));
    } else if (request instanceof ControlRequest.PeersRequest) {
      answer.reply(peers(origin));
    } else if (request instanceof ControlRequest order) {
      answer.workOut(() -> obey(order, origin));
    }
  }

  /** For a transport that blocks: its thread waits for the answer, which may wait for the disk. */
  @Override
  public Reply handle(Request request, Origin origin) throws RequestRefusedException {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    receive(
        request,
        origin,
        new Answer() {
          @Override
          public void reply(Reply reply) {
            answer.complete(reply);
          }

          @Override
          public void refuse(String reason) {
            answer.completeExceptionally(new RequestRefusedException(reason));
          }
        });
    try {
      return answer.get();
    } catch (ExecutionException refused) {
      throw new RequestRefusedException(
          "member '%s': %s"
              .formatted(driver.self, requireNonNull(refused.getCause()).getMessage()));
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
      throw new RequestRefusedException("the transport ends");
    }
  }

  @Override
  public void suspect(String memberId, Evidence evidence) {
    driver.log.debug(() -> "'%s': %s".formatted(memberId, evidence));
    driver.metrics.suspected(evidence);
    driver.peers.suspect(memberId, evidence != Evidence.NEW_INCARNATION);
    driver.submit(new Input.PeerSuspected(memberId));
  }

  @Override
  public void acquit(String memberId) {
    driver.peers.suspect(memberId, false);
  }

  @Override
  public void refused(String memberId, long incarnation) {
    if (driver.settings.lease().refusedMeansDead()) {
      driver.log.debug(
          () -> "start %d of '%s' is dead: its host refuses".formatted(incarnation, memberId));
      driver.submit(new Input.ProcessDead(memberId, incarnation));
    }
  }

  @Override
  public void failed(String reason) {
    driver.submit(
        new Input.Failed(
            "the transport has failed (%s): this member takes no part until it is started again"
                .formatted(reason)));
    // Another thread may take the step: this one must keep the port until it is taken.
    driver.awaitInactive();
  }

  // ---- speakers (design, section 12): no member speaks for another one

  /** Why a request is not taken, if it is not. It has changed nothing then. */
  private Optional<String> objectionTo(PeerRequest request, Origin origin) {
    String sender = request.header().sender().id();
    Speaker speaker = origin.speaker();
    if (speaker instanceof Speaker.Untold
        || (speaker instanceof Speaker.Greeted greeted && greeted.memberId().equals(sender))
        || (speaker instanceof Speaker.Proved proved && proved.memberIds().contains(sender))) {
      return Optional.empty();
    }
    String refusal =
        "a request of member '%s' came from %s at %s; expected each member to speak for itself"
            .formatted(sender, words(speaker), origin.address());
    driver.metrics.refusedSpeaker(request, origin.address());
    if (warned.compareAndSet(false, true)) {
      driver.log.warning(
          "a request is refused, as others like it will be, which are counted: " + refusal);
    } else {
      driver.log.debug(() -> refusal);
    }
    return Optional.of(refusal);
  }

  private static String words(Speaker speaker) {
    return switch (speaker) {
      case Speaker.Untold ignored -> "an unknown caller";
      case Speaker.Anonymous ignored -> "a caller without a name";
      case Speaker.Greeted greeted -> "member '%s'".formatted(greeted.memberId());
      case Speaker.Proved proved ->
          proved.memberIds().isEmpty()
              ? "a caller that has proved to be no member"
              : "a caller that has proved to be " + String.join(", ", proved.memberIds());
    };
  }

  private static boolean isOperator(Origin origin) {
    return origin.speaker() instanceof Speaker.Proved proved && proved.operator();
  }

  // ---- questions of operators

  /**
   * The status for everybody. Members know each other by their identities, so those are not shown.
   * Addresses are shown on the member's own machine, and to a proved operator.
   */
  private StatusReply status(Origin origin) {
    NodeView view = driver.views.current();
    long now = System.nanoTime();
    boolean where = origin.loopback() || isOperator(origin);
    return new StatusReply(
        new Sender(driver.self, 0, ConfigurationMember.UNKNOWN_IDENTITY),
        MemberRole.valueOf(view.role().name()),
        view.term(),
        view.leader().map(Leader::id),
        view.isActive(now),
        Math.min(PublishedView.remainingNanos(view, now), WireLimits.MAX_PROMISE_NANOS),
        view.cluster()
            .configuration()
            .mapMembers(
                member ->
                    new ConfigurationMember(
                        member.id(),
                        where ? member.address() : "",
                        member.priority(),
                        member.voter(),
                        ConfigurationMember.UNKNOWN_IDENTITY)));
  }

  /** How this member sees the others; only for operators, since it tells their addresses. */
  private ControlReply peers(Origin origin) {
    if (!isAllowed(origin)) {
      return reply(Outcome.NOT_ALLOWED, allowed());
    }
    NodeView view = driver.views.current();
    return new PeersReply(
        driver.self,
        driver.health.trouble(view).map(Requests::clip),
        driver.health.peers(view).stream().map(Requests::report).toList(),
        Metrics.told(driver.counters()));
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

  // ---- orders of operators

  private boolean isAllowed(Origin origin) {
    return switch (driver.settings.handOver().allowAdmin()) {
      case LOOPBACK -> origin.loopback();
      case TLS -> isOperator(origin);
      case NONE -> false;
    };
  }

  private String allowed() {
    return switch (driver.settings.handOver().allowAdmin()) {
      case LOOPBACK -> "from its own machine only (allow-admin loopback)";
      case TLS -> "from those only who prove to be operators by a certificate (allow-admin tls)";
      case NONE -> "from nobody (allow-admin none)";
    };
  }

  /** Carries out an order, if its origin may give it; blocks for as long as that takes. */
  private OrderReply obey(ControlRequest order, Origin origin) throws RequestRefusedException {
    if (!isAllowed(origin)) {
      String detail =
          "member '%s' takes orders %s; this one came from %s"
              .formatted(driver.self, allowed(), origin.address());
      driver.log.warning("%s refused: %s".formatted(order.getClass().getSimpleName(), detail));
      return reply(Outcome.NOT_ALLOWED, detail);
    }
    driver.log.info("operator's order " + order);
    OrderReply reply = execute(order);
    driver.log.info("operator's order: %s: %s".formatted(reply.outcome(), reply.detail()));
    return reply;
  }

  private OrderReply execute(ControlRequest order) throws RequestRefusedException {
    Duration patience = driver.settings.handOver().closeTimeout();
    try {
      return switch (order) {
        case ControlRequest.StatusRequest ignored -> reply(Outcome.INVALID, "a status is no order");
        case ControlRequest.PeersRequest ignored -> reply(Outcome.INVALID, "this is no order");
        case ControlRequest.ResignRequest ignored -> leads(node.resign(patience));
        case ControlRequest.TransferRequest transfer ->
            leads(node.transferTo(transfer.successor(), patience));
        case ControlRequest.ResetRequest ignored -> {
          node.reset();
          yield reply(Outcome.DONE, "member '%s' waits for an election".formatted(driver.self));
        }
        case ControlRequest.UpdateMembersRequest update -> {
          var unused =
              node.updateMembers(
                  update.members().stream().map(Configurations::member).toList(),
                  update.basedOn(),
                  Duration.ofNanos(update.timeoutNanos()));
          yield reply(Outcome.DONE, node.inForce());
        }
      };
    } catch (NotLeaderException elsewhere) {
      return reply(Outcome.NOT_LEADER, text(elsewhere), elsewhere.leader());
    } catch (DefaultElection.OutdatedException meanwhile) {
      return reply(Outcome.OUTDATED, text(meanwhile));
    } catch (ElectionException impossible) {
      return reply(Outcome.INVALID, text(impossible));
    } catch (TimeoutException late) {
      return reply(Outcome.NOT_FINISHED, text(late));
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
      throw new RequestRefusedException("the transport ends");
    } catch (IllegalStateException ended) {
      throw new RequestRefusedException(text(ended));
    }
  }

  private static OrderReply leads(Leader next) {
    return reply(
        Outcome.DONE, "'%s' leads term %d".formatted(next.id(), next.term()), Optional.of(next));
  }

  private OrderReply reply(Outcome outcome, String detail) {
    return reply(outcome, detail, driver.views.current().leader());
  }

  private static OrderReply reply(Outcome outcome, String detail, Optional<Leader> leader) {
    return new OrderReply(outcome, clip(detail), leader.map(Leader::id));
  }

  private static String text(Exception fault) {
    return requireNonNullElse(fault.getMessage(), fault.toString());
  }

  private static String clip(String text) {
    return OperatorMessages.truncate(text, WireLimits.MAX_TEXT_BYTES);
  }
}
