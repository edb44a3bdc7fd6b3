/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.simulation.Cluster.World;
import io.github.election4j.core.simulation.Messenger.OutgoingCall;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.WireFormatException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Requests and replies between nodes, as a transport makes them of the network: encoded, delivered,
 * decoded, timed out. Unlike a good transport it also delivers a second reply, a reply after the
 * timeout, and a reply to a process that was started since.
 */
final class Messenger {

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

  void call(NodeProcess caller, Effect.Call effect, long nowNanos) {
    int from = caller.node().index();
    int to = world.roster().index(effect.peer());
    if (caller.isRepeated(to, effect.request())) {
      return;
    }
    OutgoingCall call =
        new OutgoingCall(
            caller, to, effect.peer(), effect.request(), nowNanos, null, new AtomicBoolean());
    caller.timeouts().await(call, effect.timeoutNanos());
    caller.sends(call);
    if (to < 0) {
      return;
    }
    calls++;
    callsOf[from]++;
    if (effect.request() instanceof PeerRequest.PreVoteRequest
        || effect.request() instanceof PeerRequest.VoteRequest) {
      electionCalls++;
      electionCallsOf[from]++;
    }
    byte[] bytes = world.codec().encode(effect.request());
    if (!network.send(from, to, () -> requestArrives(call, bytes))) {
      world.trace().add(from, Trace.Verb.LOSES, effect);
    }
  }

  private void requestArrives(OutgoingCall call, byte[] bytes) {
    SimulatedNode node = cluster.reached(call);
    if (node.isRunning()) {
      String address = call.caller().node().member().address();
      deliver(node, call, bytes, new Input.Caller(address, cluster.linesProveWhoSpeaks()));
    } else {
      cluster.unanswered(call);
    }
  }

  private void deliver(SimulatedNode node, OutgoingCall call, byte[] bytes, Input.Caller caller) {
    long number = node.process().nextRequest();
    PeerRequest request = (PeerRequest) decode(bytes);
    node.process().deliver(new Delivery(new Input.RequestReceived(number, request, caller), call));
  }

  void ask(
      SimulatedNode node, PeerRequest request, Input.Caller caller, Consumer<PeerReply> reader) {
    OutgoingCall call = new OutgoingCall(request, reader);
    byte[] bytes = world.codec().encode(request);
    soon(
        () -> {
          if (node.isRunning()) {
            deliver(node, call, bytes, caller);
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
              call.caller().deliver(Delivery.of(new Input.PeerSuspected(call.peerId())));
            }
          });
    }
  }

  /** A node answers, or somebody else in its place. The action runs if the answer is in time. */
  void respond(int from, OutgoingCall call, PeerReply reply, Runnable inTime) {
    byte[] bytes = world.codec().encode(reply);
    if (call.isByStranger()) {
      soon(() -> call.reader().accept((PeerReply) decode(bytes)));
      return;
    }
    int to = call.caller().node().index();
    if (!network.send(from, to, () -> replyArrives(call, bytes, inTime))) {
      world.trace().add(from, Trace.Verb.LOSES, reply);
    }
  }

  private void replyArrives(OutgoingCall call, byte[] bytes, Runnable inTime) {
    SimulatedNode node = call.caller().node();
    boolean unexpected = call.isSettled() || call.caller().hasEnded();
    if (!node.isRunning() || (unexpected && random.nextBoolean())) {
      return;
    }
    call.settle();
    PeerReply reply = (PeerReply) decode(bytes);
    node.process()
        .deliver(new Delivery(new Input.ReplyReceived(call.peerId(), call.request(), reply), call));
    if (!unexpected) {
      inTime.run();
    }
  }

  /** Tells the process that asked that no answer will come, unless it has been told anything. */
  void fail(OutgoingCall call) {
    if (!call.isSettled() && !call.caller().hasEnded()) {
      call.settle();
      call.caller()
          .deliver(new Delivery(new Input.CallFailed(call.peerId(), call.request()), call));
    }
  }

  private Object decode(byte[] bytes) {
    try {
      return world.codec().decode(bytes);
    } catch (WireFormatException unreadable) {
      throw new IllegalStateException("a message that a node sent cannot be decoded", unreadable);
    }
  }

  /** A request under way: what the runtime of the caller would remember of it. */
  record OutgoingCall(
      NodeProcess caller,
      int peer,
      String peerId,
      PeerRequest request,
      long askedAtNanos,
      Consumer<PeerReply> reader,
      AtomicBoolean settled) {

    OutgoingCall(PeerRequest request, Consumer<PeerReply> reader) {
      this(null, Roster.UNKNOWN, "", request, 0, reader, new AtomicBoolean());
    }

    boolean isByStranger() {
      return reader != null;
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
   * The calls of one process that are still to be answered. All wait equally long, so the oldest is
   * due first, and one planned occurrence stands for all of them: most are answered long before.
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
      if (patienceNanos > 0) {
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

  /** An input on its way into a machine. */
  record Delivery(Input input, OutgoingCall call) {

    static Delivery of(Input input) {
      return new Delivery(input, null);
    }

    boolean isReplyTo(NodeProcess process) {
      return call != null && call.caller() == process;
    }
  }
}
