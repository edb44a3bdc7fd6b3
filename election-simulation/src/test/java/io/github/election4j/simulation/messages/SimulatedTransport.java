/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.simulation.checks.Services;
import io.github.election4j.simulation.jobs.JobProcess;
import io.github.election4j.simulation.jobs.SimulatedEnvelopes;
import io.github.election4j.simulation.messages.Messenger.CallTimeouts;
import io.github.election4j.simulation.messages.Messenger.OutgoingCall;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The transport of one process: the SPI towards the driver, and the {@link Messenger} towards the
 * network. What arrives waits while the process is paused.
 */
final class SimulatedTransport implements NonBlockingTransport {

  /** One instance, because a stack trace for each lost message would slow the simulation down. */
  @SuppressWarnings("StaticAssignmentOfThrowable")
  private static final IOException NO_REPLY = new IOException("no reply came");

  /** Within the 500 ms that the SPI allows, on any clock within the drift. */
  private static final long RECONNECT_NANOS = 400 * Nanos.MILLISECOND;

  private final NodeProcess process;
  private final Cluster cluster;
  private final SplittableRandom random;
  private final CallTimeouts timeouts;
  private final Set<String> suspected = new HashSet<>();

  SimulatedTransport(NodeProcess process, SplittableRandom random) {
    this.process = process;
    this.cluster = process.node().cluster();
    this.random = random;
    this.timeouts = cluster.messenger().timeouts(process.node().clock());
  }

  @Override
  public void send(Member member, Request request, Duration timeout, ReplyReceiver receiver) {
    int peer = cluster.world().roster().index(member.id());
    OutgoingCall call =
        new OutgoingCall(
            process,
            peer,
            member.id(),
            (PeerRequest) request,
            process.now(),
            receiver,
            new AtomicBoolean());
    process.output(() -> {
      timeouts.await(call, timeout.toNanos());
      cluster.messenger().call(call);
    });
  }

  @Override
  public CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout) {
    int self = process.node().index();
    SimulatedNode peer = cluster.nodes().get(cluster.world().roster().index(member.id()));
    SimulatedEnvelopes.Route route =
        new SimulatedEnvelopes.Route() {
          @Override
          public void there(Runnable arrival) {
            cluster.network().send(self, peer.index(), arrival);
          }

          @Override
          public void back(Runnable arrival) {
            cluster.network().send(peer.index(), self, arrival);
          }

          @Override
          public Optional<JobProcess> callee() {
            return peer.isRunning() ? peer.process().jobs() : Optional.empty();
          }

          @Override
          public boolean refuses() {
            return cluster.refusesConnections();
          }
        };
    if (process.service().isPresent()) {
      Supplier<Optional<Services.Service>> callee =
          () -> peer.isRunning() ? peer.process().service() : Optional.empty();
      return process.service().get().exchange(member, request, timeout, route, callee);
    }
    return process.jobs().orElseThrow().envelopes().exchange(member.id(), request, timeout, route);
  }

  @Override
  public int maxMessageBytes() {
    return SimulatedEnvelopes.maxMessageBytes();
  }

  @Override
  public void serve(RequestHandler handler) {
    throw new UnsupportedOperationException("requests go to the PeerHandler of the process");
  }

  @Override
  public void close() {
    throw new UnsupportedOperationException("the transport ends with its process");
  }

  void requestArrives(OutgoingCall call, PeerRequest request, RequestHandler.Origin origin) {
    process
        .platform()
        .run(() -> {
          acquit(request.header().sender().id());
          process.handler().receive(request, origin, new SimulatedAnswer(call));
        });
  }

  /** The first reply to a call of this process, within its timeout. */
  void replyArrives(OutgoingCall call, PeerReply reply, Optional<RepeatedCall> repeated) {
    process.observer().replyArrives(reply, call);
    process
        .platform()
        .run(() -> {
          acquit(call.peerId());
          if (repeated.isPresent()) {
            call.receiver().replied(reply, repeated.get().begin());
          } else {
            call.receiver().replied(reply);
          }
        });
  }

  /**
   * A reply that no receiver waits for. The SPI drops it, but the machine must not rely on that.
   */
  void strayReplyArrives(OutgoingCall call, PeerReply reply) {
    if (call.caller() == process) {
      process.observer().replyArrives(reply, call);
    }
    process.deliver(new Input.ReplyReceived(call.peerId(), call.request(), reply));
  }

  void fail(OutgoingCall call) {
    process.platform().run(() -> call.receiver().failed(NO_REPLY));
  }

  /** Reports evidence about a peer, which its next message or a new connection takes back. */
  void suspect(String peer) {
    if (suspected.add(peer)) {
      reconnectLater(peer);
    }
    process.handler().suspect(peer, Evidence.CONNECTION_ENDED);
  }

  private void reconnectLater(String peer) {
    process.platform().runAfter(RECONNECT_NANOS, () -> reconnect(peer));
  }

  private void reconnect(String peer) {
    int index = cluster.world().roster().index(peer);
    if (cluster.nodes().get(index).isRunning()
        && !cluster.network().link(process.node().index(), index).isCut()) {
      acquit(peer);
    } else if (suspected.contains(peer)) {
      reconnectLater(peer);
    }
  }

  private void acquit(String peer) {
    if (suspected.remove(peer)) {
      process.handler().acquit(peer);
    }
  }

  private final class SimulatedAnswer implements RequestHandler.Answer {

    private final OutgoingCall call;

    SimulatedAnswer(OutgoingCall call) {
      this.call = call;
    }

    @Override
    public void reply(Reply reply) {
      process.output(() -> send((PeerReply) reply, Optional.empty()));
    }

    @Override
    public void refuse(String reason) {
      process.output(() -> cluster.messenger().refuseRequest(process.node().index(), call));
    }

    @Override
    public boolean isRepeated() {
      return cluster.transportsRepeat() && !call.receiver().repeatEvery().isZero();
    }

    @Override
    public Runnable replyAgain(Reply reply, Runnable again) {
      if (process.hasEnded()) {
        return () -> {};
      }
      RepeatedCall repeated =
          new RepeatedCall(call, process, (PeerReply) reply, again, random.split());
      process.output(() -> send((PeerReply) reply, Optional.of(repeated)));
      return () -> process.output(repeated::endByFollower);
    }

    private void send(PeerReply reply, Optional<RepeatedCall> repeated) {
      cluster.messenger().respond(process.node().index(), call, reply, repeated);
    }
  }
}
