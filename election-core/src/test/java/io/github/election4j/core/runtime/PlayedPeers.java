/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.spi.Speaker;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerReply.HeartbeatReply;
import io.github.election4j.wire.PeerReply.PreVoteReply;
import io.github.election4j.wire.PeerReply.TimeoutNowReply;
import io.github.election4j.wire.PeerReply.VoteReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.PeerRequest.TimeoutNow;
import io.github.election4j.wire.PeerRequest.VoteRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The peers of member {@code a}, and its transport. Unless {@link #onSent} is overridden, {@code c}
 * grants everything and {@code b} refuses connects.
 */
class PlayedPeers implements TransportProvider, NonBlockingTransport {

  static final List<Member> MEMBERS =
      List.of(Member.of("a", "a"), Member.of("b", "b"), Member.of("c", "c"));

  /** The name of the thread that brings all that comes. */
  static final String THREAD = "played-peers";

  private final CompletableFuture<RequestHandler> handler = new CompletableFuture<>();

  private final ExecutorService peers =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(THREAD).factory());

  /** The member. It waits so long by itself that only what is played can begin an election. */
  ElectionBuilder member() {
    return Election.builder("a")
        .members(MEMBERS)
        .heartbeatInterval(Duration.ofMillis(10))
        .electionTimeout(Duration.ofSeconds(20), Duration.ofSeconds(40))
        .lease(Duration.ofMillis(150))
        .transport(this)
        .volatileVotes();
  }

  /** A heartbeat of {@code b}, of a configuration that was confirmed long ago. */
  boolean lead() throws Exception {
    Configuration first = Configurations.bootstrap(MEMBERS);
    Configuration later =
        new Configuration(new ConfigurationId(1, 2), first.origin(), first.members());
    Heartbeat heartbeat =
        new Heartbeat(
            new RequestHeader(sender("b"), 1, 1), 150_000_000, later.id(), Optional.of(later));
    PeerReply reply =
        (PeerReply)
            handler.join().handle(heartbeat, new Origin("b", true, new Speaker.Greeted("b")));
    return reply.granted();
  }

  /** The leader dies, and the member's transport has seen it. */
  void die() {
    peers.execute(this::reportDeath);
  }

  /** As {@link #die}, but on the calling thread. */
  void reportDeath() {
    handler.join().suspect("b", Evidence.CONNECTION_ENDED);
  }

  static Sender sender(String id) {
    return new Sender(id, 5, 1_000 + id.hashCode());
  }

  /** A request that has left, and who waits for its reply. */
  record Sent(String peer, PeerRequest request, ReplyReceiver receiver) {

    PeerReply grant() {
      return reply(sender(peer), Verdict.GRANTED, request.header().term(), ReplyHeader.Hints.NONE);
    }

    PeerReply reply(Sender as, Verdict verdict, long term, ReplyHeader.Hints hints) {
      ReplyHeader header = new ReplyHeader(as, term, request.header().round(), verdict, hints);
      return switch (request) {
        case PreVoteRequest _ -> new PreVoteReply(header);
        case VoteRequest _ -> new VoteReply(header, 0);
        case Heartbeat heartbeat -> new HeartbeatReply(header, heartbeat.configurationId());
        case TimeoutNow _ -> new TimeoutNowReply(header);
      };
    }
  }

  @Override
  public final void send(Member member, Request request, Duration timeout, ReplyReceiver receiver) {
    onSent(new Sent(member.id(), (PeerRequest) request, receiver));
  }

  /** Runs on the thread that sends. */
  void onSent(Sent sent) {
    peers.execute(() -> {
      if (sent.peer().equals("c")) {
        sent.receiver().replied(sent.grant());
      } else {
        sent.receiver().failed(new ConnectException("Connection refused"));
      }
    });
  }

  @Override
  public String name() {
    return "played";
  }

  @Override
  public Optional<String> addressFault(String address) {
    return Optional.empty();
  }

  @Override
  public NonBlockingTransport open(TransportContext context) {
    return this;
  }

  @Override
  public CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout) {
    return RequestsOnly.refusal();
  }

  @Override
  public void serve(RequestHandler serving) {
    handler.complete(serving);
  }

  @Override
  public Reply call(Member member, Request request, Duration timeout) throws IOException {
    throw new IOException("nobody calls here: requests are sent");
  }

  @Override
  public void close() {
    peers.shutdown();
  }
}
