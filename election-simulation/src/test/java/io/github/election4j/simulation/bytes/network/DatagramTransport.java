/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.network;

import io.github.election4j.Member;
import io.github.election4j.internal.adapter.Calls;
import io.github.election4j.internal.adapter.Router;
import io.github.election4j.simulation.bytes.Plan;
import io.github.election4j.simulation.bytes.RunContext;
import io.github.election4j.simulation.bytes.SimulatedProcess;
import io.github.election4j.simulation.bytes.SimulatedThread;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.spi.ByteTransport.Caller;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.Resolver;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The real protocol of the adapter for a {@link ByteTransport}, over a medium that loses,
 * duplicates and reorders messages, and sometimes returns the reply to an earlier call. It replaces
 * the adapter's threads, and gives no evidence of a crash.
 */
final class DatagramTransport implements NonBlockingTransport, Router.Receiver {

  /** The smallest limit. A request that exceeds it fails the run. */
  static final int MAX_BYTES = ByteTransport.MIN_MESSAGE_BYTES;

  private static final int FAULT_ONE_IN = 200;

  /** What the elections of one process share. {@code thread} receives all messages. */
  record Endpoint(int host, SimulatedProcess process, SimulatedThread thread, Router router) {}

  private final RunContext run;
  private final Network network;
  private final Resolver resolver;
  private final Endpoint own;
  private final String group;
  private final Calls calls;
  private Optional<RequestHandler> handler = Optional.empty();
  private Optional<byte[]> earlierReply = Optional.empty();
  private boolean closed;

  DatagramTransport(
      RunContext run, Network network, Resolver resolver, Endpoint own, TransportContext context) {
    this.run = run;
    this.network = network;
    this.resolver = resolver;
    this.own = own;
    group = context.group();
    calls = new Calls(group, MAX_BYTES, run.dice().between(0, Long.MAX_VALUE));
    if (!own.router.tryAdd(group, context.self().id(), this)) {
      throw new IllegalStateException(group + " is open twice");
    }
  }

  @Override
  public CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout) {
    return RequestsOnly.refusal();
  }

  @Override
  public void serve(RequestHandler newHandler) {
    handler = Optional.of(newHandler);
  }

  @Override
  public void send(Member member, Request request, Duration timeout, ReplyReceiver receiver) {
    Calls.Call<Reply> call;
    InetSocketAddress to;
    try {
      call = calls.newCall(Optional.of(member.id()), request);
      Deadline deadline = Deadline.after(own.process::nanoTime, timeout);
      to = resolver.resolve(Address.parse(member.address()), deadline).getLast();
    } catch (IOException | InterruptedException unexpected) {
      throw new IllegalStateException(unexpected);
    }
    CompletableFuture<byte[]> reply = new CompletableFuture<>();
    own.thread.executeAt(
        own.process.trueTimeOf(own.process.nanoTime() + timeout.toNanos()),
        () -> reply.complete(new byte[0]));
    onCompletion(reply, bytes -> onReply(call, bytes, receiver));
    if (!closed) {
      network.endpointAt(to).ifPresent(callee -> deliver(callee, call.request(), reply));
    }
  }

  private void deliver(Endpoint callee, byte[] request, CompletableFuture<byte[]> reply) {
    Caller caller = Caller.at(Network.addressOf(own.host).toString()).asMember();
    Consumer<byte[]> sendBack =
        bytes ->
            carry(
                callee, own, () -> reply.complete(isFaulty() ? earlierReply.orElse(bytes) : bytes));
    carry(own, callee, () -> onCompletion(callee.router.answer(request, caller), sendBack));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The timeline takes the failure.
  private void onCompletion(CompletableFuture<byte[]> bytes, Consumer<byte[]> next) {
    // A future would swallow the exception of a check, so the next step is an event of its own.
    bytes.thenAccept(result -> run.timeline().after(0, () -> next.accept(result)));
  }

  private void carry(Endpoint from, Endpoint to, Runnable arrival) {
    Link link = network.link(from.host, to.host);
    boolean lost = run.now() < link.stalledUntil() || isFaulty();
    for (int copies = lost ? 0 : isFaulty() ? 2 : 1; copies > 0; copies--) {
      to.thread.executeAt(run.now() + copies * link.nextDelay(), arrival);
    }
  }

  private boolean isFaulty() {
    return run.now() < Plan.FAULTS_END_NANOS && run.dice().oneIn(FAULT_ONE_IN);
  }

  private void onReply(Calls.Call<Reply> call, byte[] bytes, ReplyReceiver receiver) {
    earlierReply = Optional.of(bytes);
    own.thread.execute(() -> {
      try {
        if (closed) {
          throw new IOException("the transport is closed");
        }
        receiver.replied(call.decodeReply(bytes));
      } catch (IOException noReply) {
        receiver.failed(noReply);
      }
    });
  }

  @Override
  public CompletableFuture<Reply> onRequest(Request request, RequestHandler.Origin origin) {
    CompletableFuture<Reply> result = new CompletableFuture<>();
    RequestHandler.Answer answer =
        new RequestHandler.Answer() {
          @Override
          public void reply(Reply reply) {
            result.complete(reply);
          }

          @Override
          public void refuse(String reason) {
            result.completeExceptionally(new RequestRefusedException(reason));
          }
        };
    handler.ifPresentOrElse(
        served -> served.receive(request, origin, answer), () -> answer.refuse("still starting"));
    return result;
  }

  @Override
  public CompletableFuture<Envelope> onEnvelope(Envelope request, RequestHandler.Origin origin) {
    throw new IllegalStateException("the members of this simulation have no scheduled jobs");
  }

  @Override
  public void close() {
    closed = true;
    own.router.remove(group);
  }
}
