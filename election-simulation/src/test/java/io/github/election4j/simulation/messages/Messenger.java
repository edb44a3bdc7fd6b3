/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.simulation.checks.Roster;
import io.github.election4j.simulation.messages.Cluster.World;
import io.github.election4j.simulation.messages.Messenger.OutgoingCall;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Speaker;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.WireFormatException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Requests and replies between nodes, as a transport makes them of the network: encoded, delivered,
 * decoded, timed out. Unlike a good transport it also delivers a second reply, a reply after the
 * timeout, and a reply to a process that was started since.
 */
public final class Messenger {

  private final Cluster cluster;
  private final World world;
  private final SimulatedNetwork network;
  private final SplittableRandom random;
  private final long[] callsOf;
  private long calls;
  private final long[] electionCallsOf;
  private long electionCalls;

  Messenger(Cluster cluster, SplittableRandom random) {
    this.cluster = cluster;
    this.world = cluster.world();
    this.network = cluster.network();
    this.random = random;
    this.callsOf = new long[world.roster().size()];
    this.electionCallsOf = new long[world.roster().size()];
  }

  long calls() {
    return calls;
  }

  long callsOf(int node) {
    return callsOf[node];
  }

  /** How many of all asked for a pre-vote or a vote. */
  long electionCalls() {
    return electionCalls;
  }

  long electionCallsOf(int node) {
    return electionCallsOf[node];
  }

  CallTimeouts timeouts(NodeClock clock) {
    return new CallTimeouts(
        world.timeline(), clock, cluster.plan().cluster().rpcTimeoutNanos(), this::fail);
  }

  void call(OutgoingCall call) {
    int from = call.caller().node().index();
    int to = call.peer();
    if (to < 0) {
      return;
    }
    calls++;
    callsOf[from]++;
    if (call.request() instanceof PeerRequest.PreVoteRequest
        || call.request() instanceof PeerRequest.VoteRequest) {
      electionCalls++;
      electionCallsOf[from]++;
    }
    byte[] bytes = world.codec().encode(call.request());
    if (!network.send(from, to, () -> requestArrives(call, bytes))) {
      world.trace().add(from, Trace.Verb.LOSES, new Effect.Call(call.peerId(), call.request(), 0));
    }
  }

  private void requestArrives(OutgoingCall call, byte[] bytes) {
    SimulatedNode node = cluster.reached(call);
    if (node.isRunning()) {
      SimulatedNode from = call.caller().node();
      deliver(
          node,
          call,
          bytes,
          origin(from.member().address(), from.id(), cluster.linesProveWhoSpeaks()));
    } else {
      cluster.unanswered(call);
    }
  }

  /** A connection on which a member has proved its id, or has only named it. */
  public static RequestHandler.Origin origin(String address, String id, boolean proved) {
    Speaker speaker = proved ? new Speaker.Proved(Set.of(id), false) : new Speaker.Greeted(id);
    return new RequestHandler.Origin(address, false, speaker);
  }

  private void deliver(
      SimulatedNode node, OutgoingCall call, byte[] bytes, RequestHandler.Origin origin) {
    node.process().transport().requestArrives(call, (PeerRequest) decode(bytes), origin);
  }

  /** Somebody who is no node sends a request. No fault of the network hits it or its reply. */
  public void ask(
      SimulatedNode node,
      PeerRequest request,
      RequestHandler.Origin origin,
      Consumer<PeerReply> reader) {
    OutgoingCall call = new OutgoingCall(request, reader);
    byte[] bytes = world.codec().encode(request);
    soon(() -> {
      if (node.isRunning()) {
        deliver(node, call, bytes, origin);
      }
    });
  }

  private void soon(Runnable arrival) {
    world.timeline().after(network.usualDelay(), arrival);
  }

  /**
   * Nobody listens there: either the connect is refused, which a transport takes as evidence that
   * the process is gone, or nothing ever comes back.
   */
  void refuse(OutgoingCall call) {
    if (random.nextBoolean()) {
      network.send(
          call.peer(),
          call.caller().node().index(),
          () -> {
            if (!call.isSettled()) {
              fail(call);
              call.caller().deliver(new Input.PeerSuspected(call.peerId()));
            }
          });
    }
  }

  /** A node tells the caller that no reply will come. */
  public void refuseRequest(int from, OutgoingCall call) {
    if (!call.isByStranger()) {
      network.send(from, call.caller().node().index(), () -> fail(call));
    }
  }

  /** A node answers, or somebody else in its place. */
  public void respond(
      int from, OutgoingCall call, PeerReply reply, Optional<RepeatedCall> repeated) {
    byte[] bytes = world.codec().encode(reply);
    if (call.isByStranger()) {
      soon(() -> call.receiver().replied((PeerReply) decode(bytes)));
      return;
    }
    int to = call.caller().node().index();
    if (!network.send(from, to, () -> replyArrives(call, bytes, repeated))) {
      world.trace().add(from, Trace.Verb.LOSES, reply);
    }
  }

  private void replyArrives(OutgoingCall call, byte[] bytes, Optional<RepeatedCall> repeated) {
    SimulatedNode node = call.caller().node();
    boolean unexpected = call.isSettled() || call.caller().hasEnded();
    if (!node.isRunning() || (unexpected && random.nextBoolean())) {
      return;
    }
    call.settle();
    PeerReply reply = (PeerReply) decode(bytes);
    if (unexpected) {
      node.process().transport().strayReplyArrives(call, reply);
    } else {
      node.process().transport().replyArrives(call, reply, repeated);
    }
  }

  /** Tells the process that asked that no answer will come, unless it has been told anything. */
  public void fail(OutgoingCall call) {
    if (!call.isSettled() && !call.caller().hasEnded()) {
      call.settle();
      call.caller().transport().fail(call);
    }
  }

  private Object decode(byte[] bytes) {
    try {
      return world.codec().decode(bytes);
    } catch (WireFormatException unreadable) {
      throw new IllegalStateException("a message that a node sent cannot be decoded", unreadable);
    }
  }

  /** A request under way: what the transport of the caller remembers of it. */
  public record OutgoingCall(
      NodeProcess caller,
      int peer,
      String peerId,
      PeerRequest request,
      long askedAtNanos,
      ReplyReceiver receiver,
      AtomicBoolean settled) {

    OutgoingCall(PeerRequest request, Consumer<PeerReply> reader) {
      this(null, Roster.UNKNOWN, "", request, 0, new Reader(reader), new AtomicBoolean());
    }

    /** The same request as a beat repeats it. */
    OutgoingCall sentAt(long nanos) {
      return new OutgoingCall(caller, peer, peerId, request, nanos, receiver, settled);
    }

    boolean isByStranger() {
      return caller == null;
    }

    /** Whether the caller was told how it ended already. */
    boolean isSettled() {
      return settled.get();
    }

    void settle() {
      settled.set(true);
    }
  }

  /**
   * The calls of one process that are still to be answered. Most wait equally long, so the oldest
   * is due first, and one planned occurrence stands for all of them: most are answered long before.
   */
  static final class CallTimeouts {

    private final Timeline timeline;
    private final NodeClock clock;
    private final long timeoutNanos;
    private final Consumer<OutgoingCall> fail;
    private final Deque<OutgoingCall> waiting = new ArrayDeque<>();
    private boolean planned;

    CallTimeouts(
        Timeline timeline, NodeClock clock, long timeoutNanos, Consumer<OutgoingCall> fail) {
      this.timeline = timeline;
      this.clock = clock;
      this.timeoutNanos = timeoutNanos;
      this.fail = fail;
    }

    /** Waits for the answer to a call that is no older than any before. */
    void await(OutgoingCall call, long patienceNanos) {
      if (patienceNanos != timeoutNanos) {
        timeline.at(
            clock.whenItReads(call.askedAtNanos() + patienceNanos), () -> failIfUnanswered(call));
      } else {
        waiting.add(call);
        planNext();
      }
    }

    private void failIfUnanswered(OutgoingCall call) {
      if (!call.isSettled()) {
        fail.accept(call);
      }
    }

    private void planNext() {
      if (!planned && !waiting.isEmpty()) {
        planned = true;
        timeline.at(clock.whenItReads(dueNanos(waiting.getFirst())), this::look);
      }
    }

    private long dueNanos(OutgoingCall call) {
      return call.askedAtNanos() + timeoutNanos;
    }

    private void look() {
      planned = false;
      long nowNanos = clock.read(timeline.now());
      while (!waiting.isEmpty() && isOver(waiting.getFirst(), nowNanos)) {
        failIfUnanswered(waiting.removeFirst());
      }
      planNext();
    }

    private boolean isOver(OutgoingCall call, long nowNanos) {
      return call.isSettled() || nowNanos - dueNanos(call) >= 0;
    }
  }

  /** Takes the replies for somebody who is no node, and who ignores failures. */
  private record Reader(Consumer<PeerReply> replies) implements ReplyReceiver {

    @Override
    public void replied(Reply reply) {
      replies.accept((PeerReply) reply);
    }

    @Override
    public void failed(IOException reason) {}
  }
}
