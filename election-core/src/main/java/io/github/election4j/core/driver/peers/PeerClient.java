/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.peers;

import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.core.driver.context.DriverContext;
import io.github.election4j.core.driver.context.PeerListener;
import io.github.election4j.core.driver.timeouts.Stretcher;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.RepetitionRules;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sends the machine's requests, and turns their results into inputs. It leaves out requests that
 * would repeat one in flight, or a heartbeat that the transport repeats. A request that is not sent
 * can cost a leadership, but never safety.
 *
 * <p><b>Slow peers</b> (design, section 7 rule 8). A peer whose latest reply took half of the RPC
 * timeout gets the RPC timeout of the ceiling. So does one call at a time to a peer whose calls
 * time out: see {@link Peer#tryLongTimeout}. A late reply counts as contact and confirms the
 * configuration, so the peer can take over. Its promise still counts from the sending of the
 * request, and has usually ended by then. Heartbeats are repeated only to a peer whose round trip
 * the lease tolerates three times.
 *
 * <p>Confined to the executor. The transport calls {@link Rpc} on its own threads.
 */
public final class PeerClient {

  /**
   * A peer whose process is gone is called once in so many longest election timeouts. By default
   * that is within the contact wait, so a founder that has lost its disk is called in time even if
   * the transport does not report the new connection.
   */
  private static final long GONE_RETRY_TIMEOUTS = 2;

  private final DriverContext context;
  private final Clock clock;
  private final NonBlockingTransport transport;
  private final RepetitionRules rules;
  private final PeerDirectory peers;
  private final CampaignQueue campaigns;
  private final HeartbeatRepeater repeater;
  private final Stretcher stretcher;
  private final long goneRetryNanos;
  private boolean closed;

  public PeerClient(
      DriverContext context,
      NonBlockingTransport transport,
      RepetitionRules rules,
      PeerDirectory peers,
      CampaignQueue campaigns,
      HeartbeatRepeater repeater,
      Stretcher stretcher) {
    this.stretcher = stretcher;
    this.context = context;
    this.clock = context.clock();
    this.transport = transport;
    this.rules = rules;
    this.peers = peers;
    this.campaigns = campaigns;
    this.repeater = repeater;
    long maxElectionNanos = context.settings().timing().maxElectionTimeout().toNanos();
    goneRetryNanos = GONE_RETRY_TIMEOUTS * maxElectionNanos;
  }

  /** Executes {@link Effect.Call}. */
  public void call(Effect.Call call) {
    PeerRequest request = call.request();
    Optional<Peer> found = peers.find(call.peer());
    if (found.isEmpty()) {
      context.log().debug(() -> "The address of '%s' is not known".formatted(call.peer()));
      context.submit(new Input.CallFailed(call.peer(), request));
      return;
    }
    Peer peer = found.get();
    boolean repeatable = rules.mayRepeat(peer.id(), request);
    // A round is sent again only after it has failed: a slow peer would get slower with each copy.
    if (closed
        || peer.isInFlight(request.header().round())
        || (repeatable && repeater.isRepeatedTo(peer.id()))) {
      return;
    }
    repeater.endTo(peer.id());
    campaigns.discard(peer);
    Rpc rpc =
        new Rpc(
            peer,
            request,
            timeoutOf(call, peer),
            repeatable && !stretcher.isTooSlowToRepeat(peer.roundTripNanos()));
    if (request instanceof PeerRequest.PreVoteRequest
        || request instanceof PeerRequest.TimeoutNow) {
      campaigns.sendWithPermit(peer, stretcher.inForce().timing().maxElectionTimeout(), rpc::send);
    } else {
      rpc.send();
    }
  }

  /** Executes {@link Effect.CallNonMember}. The peer has no state here, and no statistics. */
  public void callNonMember(Effect.CallNonMember call) {
    String peerId = call.peer().id();
    ReplyReceiver receiver =
        new ReplyReceiver() {
          @Override
          public void replied(Reply reply) {
            if (reply instanceof PeerReply peerReply) {
              context.submit(new Input.ReplyReceived(peerId, call.request(), peerReply));
            }
          }

          @Override
          public void failed(IOException reason) {
            logFailure(peerId, reason);
          }
        };
    if (!closed) {
      transport.send(call.peer(), call.request(), Duration.ofNanos(call.timeoutNanos()), receiver);
    }
  }

  private void logFailure(String peerId, IOException reason) {
    context.log().debug(() -> "No reply from '%s': %s".formatted(peerId, reason));
  }

  /**
   * A peer that is or may be slow gets the timeout of the ceiling, and so does each vote, which
   * waits for a disk. A slow member would otherwise never be heard, and nobody would learn that the
   * times must stretch.
   */
  private Duration timeoutOf(Effect.Call call, Peer peer) {
    Timing inForce = stretcher.inForce().timing();
    Duration longest = stretcher.ceiling().rpcTimeout();
    if (call.timeoutNanos() > 0) {
      return Duration.ofNanos(Math.max(call.timeoutNanos(), longest.toNanos()));
    }
    if (call.request() instanceof PeerRequest.TimeoutNow) {
      // A hand-over must try its successors within the close timeout, which does not stretch.
      Duration usual = context.settings().timing().rpcTimeout().plus(stretchOf(inForce));
      return usual.plusNanos(peer.roundTripNanos());
    }
    return peer.tryLongTimeout(longest.toNanos(), clock.nanoTime())
        ? longest
        : inForce.rpcTimeout();
  }

  /** By how much the heartbeat interval in force exceeds the configured one. */
  private Duration stretchOf(Timing inForce) {
    return inForce.heartbeatInterval().minus(context.settings().timing().heartbeatInterval());
  }

  /** Whether the heartbeat to each member is repeated, or has lately failed because it is gone. */
  public boolean needsNoHeartbeat() {
    List<Peer> members = peers.current();
    if (repeater.size() == members.size()) {
      return true;
    }
    long lately = clock.nanoTime() - goneRetryNanos;
    return members.stream()
        .allMatch(peer -> repeater.isRepeatedTo(peer.id()) || peer.wasGoneAfter(lately));
  }

  /** Sends nothing more. */
  public void close() {
    closed = true;
    repeater.endAll();
    campaigns.close();
  }

  /** One request to a peer, and its repetition. */
  private final class Rpc implements ReplyReceiver {

    private final Peer peer;
    private final String peerId;
    private final PeerListener listener;
    private final PeerRequest request;
    private final Duration timeout;
    private final boolean repeatable;

    /** For a heartbeat, the time until the next one. */
    private final long intervalNanos;

    /** Written before the transport gets this object. */
    private long sentNanos;

    /** Stops the transport, if it repeats the request. */
    private volatile Runnable endRepetition = () -> {};

    /** Present once the machine has accepted the reply. Confirmations before that do not count. */
    private volatile Optional<HeartbeatRepeater.Repetition> repetition = Optional.empty();

    /** Another thread of the transport may report the end before the repetition has begun here. */
    private boolean repetitionEnded;

    Rpc(Peer peer, PeerRequest request, Duration timeout, boolean repeatable) {
      this.peer = peer;
      this.peerId = peer.id();
      this.listener = peer.listener();
      this.request = request;
      this.timeout = timeout;
      this.repeatable = repeatable;
      intervalNanos =
          request instanceof Heartbeat heartbeat
              ? stretcher.heartbeatNanosFor(heartbeat.promiseNanos())
              : 0;
    }

    void send() {
      peer.onRequestSent(request.header().round());
      listener.onRequestSent(request);
      sentNanos = clock.nanoTime();
      transport.send(peer.member(), request, timeout, this);
    }

    @Override
    public void replied(Reply reply) {
      if (reply instanceof PeerReply peerReply) {
        long now = clock.nanoTime();
        listener.onReply(request, peerReply, sentNanos, now);
        if (request instanceof Heartbeat && peerReply.granted()) {
          onConfirmed(sentNanos, now);
        }
        complete(new Input.ReplyReceived(peerId, request, peerReply), OptionalLong.empty());
      } else {
        failed(new IOException("unexpected type of reply: " + reply));
      }
    }

    @Override
    public void failed(IOException reason) {
      long now = clock.nanoTime();
      logFailure(peerId, reason);
      listener.onCallFailed(request, reason, now);
      complete(new Input.CallFailed(peerId, request), OptionalLong.of(now));
    }

    private void complete(Input result, OptionalLong failedNanos) {
      context
          .executor()
          .execute(
              () -> {
                long now = clock.nanoTime();
                peer.onResult(request.header().round(), failedNanos);
                Duration inForce = stretcher.inForce().timing().rpcTimeout();
                boolean late = now - sentNanos >= inForce.toNanos() / 2;
                if (failedNanos.isEmpty()) {
                  peer.onReply(late);
                } else {
                  peer.onFailure(late, timeout.compareTo(inForce) > 0);
                }
                stretcher.onCallEnded(result, timeout, now - sentNanos, now);
                if (request instanceof PeerRequest.PreVoteRequest) {
                  campaigns.onPreVoteResult(result);
                } else if (request instanceof PeerRequest.TimeoutNow
                    || (request instanceof Heartbeat && failedNanos.isEmpty())) {
                  campaigns.onLeaderCallEnded();
                }
                context.inputs().accept(result);
              });
    }

    @Override
    public Duration repeatEvery() {
      return repeatable ? Duration.ofNanos(intervalNanos) : Duration.ZERO;
    }

    @Override
    public void replied(Reply reply, Runnable end) {
      endRepetition = end;
      replied(reply);
      context.executor().execute(this::beginRepetition);
    }

    /** Runs after the step of the reply, so the machine can say whether it has accepted it. */
    private void beginRepetition() {
      if (!closed && !repetitionEnded && rules.countsConfirmations(peerId, request)) {
        repetition = Optional.of(repeater.begin(peerId, (Heartbeat) request, endRepetition));
      } else {
        endRepetition.run();
      }
    }

    @Override
    public void repliedAgain(long beatSentNanos) {
      long now = clock.nanoTime();
      if (repeater.isStalled(now)) {
        endRepetition.run();
        // The transport does not report an end by this side. A sole voter keeps its lease through
        // the stall, and would otherwise never send this peer another heartbeat.
        repliesNoMore();
      } else if (repetition.isPresent()) {
        repeater.onConfirmed(repetition.get(), beatSentNanos, now);
        if (onConfirmed(beatSentNanos, now)) {
          context
              .executor()
              .execute(() -> stretcher.nextInput(clock.nanoTime()).ifPresent(context.inputs()));
        }
      }
      listener.onBeatConfirmed(beatSentNanos, now);
    }

    /** Returns the result of {@link Stretcher#onConfirmed}. */
    private boolean onConfirmed(long askedNanos, long nowNanos) {
      boolean outdated = stretcher.onConfirmed(peer.confirmationDueNanos(nowNanos), nowNanos);
      peer.onConfirmed(askedNanos + intervalNanos, nowNanos - askedNanos);
      return outdated;
    }

    @Override
    public void repliesNoMore() {
      context.executor().execute(this::onRepetitionEnded);
    }

    private void onRepetitionEnded() {
      repetitionEnded = true;
      if (repetition.isEmpty()) {
        return;
      }
      // Before the repetition is removed: the machine's lease may rest on its last confirmation.
      repeater.drainAcks().ifPresent(context.inputs());
      // No heartbeat is needed while one is in flight: its reply may begin the next repetition.
      if (repeater.remove(repetition.get()) && !peer.hasCallInFlight()) {
        context.inputs().accept(new Input.RepetitionEnded());
      }
    }
  }
}
