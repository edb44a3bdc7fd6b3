/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Election;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.spi.ElectionEngine;
import io.github.election4j.spi.ElectionPlan;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.Speaker;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.ControlRequest;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.WireCodec;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Prepares the process for its first failover, which would run cold code (design, section 6 rule
 * 8). When a leader has been known for a second, a member in memory loses its leader and is
 * elected, again and again. Its peers are played. No thread of the program waits for that.
 *
 * <p>It stops at the first sign of an election of the process's own, or when the time is up.
 */
final class Rehearsal {

  private static final AtomicBoolean TAKEN = new AtomicBoolean();

  /** It takes a second, and more on a busy machine. */
  private static final Duration LONGEST = Duration.ofSeconds(10);

  /** After so many elections the next one is hardly faster. */
  private static final int ELECTIONS = 12;

  private final GroupDriver driver;
  private final ElectionEngine engine;
  private final ElectionPlan plan;
  private final AtomicBoolean taken;
  private final Duration longest;
  private Optional<Leader> leader = Optional.empty();

  /** Begins by itself, unless the plan does not want it, or another member of the process has. */
  Rehearsal(
      GroupDriver driver,
      ElectionEngine engine,
      ElectionPlan plan,
      AtomicBoolean taken,
      Duration longest) {
    this.driver = driver;
    this.engine = engine;
    this.plan = plan;
    this.taken = taken;
    this.longest = longest;
    if (plan.users().rehearse() && !taken.get()) {
      driver.threads.host.addLook(this::look);
    }
  }

  static void prepare(GroupDriver driver, ElectionPlan plan) {
    var unused = new Rehearsal(driver, new CoreElectionEngine(Host::new), plan, TAKEN, LONGEST);
  }

  /** Once a second, until it returns false. */
  private boolean look() {
    NodeView view = driver.views.current();
    boolean calm = leader.isPresent() && !isDisturbed(view);
    leader = view.leader();
    if (calm && taken.compareAndSet(false, true)) {
      Thread unused =
          Thread.ofPlatform().daemon().name("election-rehearsal").start(this::rehearseOrNot);
    }
    return !taken.get() && !PublishedView.isEnded(view);
  }

  /** Whether an election has begun, or is about to, or has been held, or the member has ended. */
  private boolean isDisturbed(NodeView view) {
    return !view.leader().equals(leader)
        || view.role() == Role.PRE_CANDIDATE
        || view.role() == Role.CANDIDATE
        || view.lease().isGivenUp(System.nanoTime())
        || PublishedView.isEnded(view);
  }

  // Nothing relies on the priority: where the system heeds it, others go first.
  @SuppressWarnings("ThreadPriorityCheck")
  private void rehearseOrNot() {
    try {
      // Before the priority is lowered: the carriers keep that of the first thread that needs them.
      Thread.ofVirtual().start(this::askPeer).join();
      Thread.currentThread().setPriority(Thread.MIN_PRIORITY);
      rehearse();
    } catch (Throwable fault) {
      // The member works without a rehearsal.
      driver.log.debug("a rehearsal failed", fault);
    }
  }

  /**
   * Asks another member for its status. A follower otherwise only answers, so its transport would
   * send its first request when the leader has died.
   */
  private void askPeer() {
    Duration patience = driver.settings.timing().maxElectionTimeout();
    for (Member peer : Configurations.of(driver.views.current().cluster().configuration())) {
      if (!peer.id().equals(driver.self)) {
        try {
          Reply unused = driver.transport.call(peer, new ControlRequest.StatusRequest(), patience);
        } catch (IOException | InterruptedException noAnswer) {
          driver.log.debug("the question of a rehearsal got no answer", noAnswer);
        }
        return;
      }
    }
  }

  private void rehearse() throws InterruptedException {
    MemberLog.silenceFromHere();
    Deadline end = Deadline.in(longest);
    PlayedPeers peers = new PlayedPeers();
    try (Election member = start(peers)) {
      boolean goesOn = true;
      for (int election = 0; election < ELECTIONS && goesOn; election++) {
        peers.loseLeaders(member.status().term() + 1);
        goesOn =
            driver
                .views
                .await(view -> isDisturbed(view) || member.isLeader(), end)
                .filter(view -> !isDisturbed(view))
                .isPresent();
      }
      // Closing a member takes a processor, which an election of the process's own needs.
      Optional<NodeView> unused =
          driver.views.await(view -> PublishedView.isEnded(view) || view.leader().isPresent(), end);
    }
  }

  /** Started by its plan: a builder would look up what else the program has. */
  private Election start(PlayedPeers peers) {
    ElectionSettings.Lease lease = plan.settings().lease();
    ElectionSettings settings =
        ElectionSettings.DEFAULTS
            .withGroup(PlayedPeers.GROUP)
            .withLease(
                new ElectionSettings.Lease(
                    ElectionSettings.DEFAULTS.lease().promise(),
                    lease.maxClockDrift(),
                    lease.activation(),
                    lease.refusedMeansDead()));
    ElectionPlan.UserCode users =
        new ElectionPlan.UserCode(
            List.of((at, event) -> driver.views.wakeAll()),
            ElectionPlan.UserThreads.PLATFORM,
            Optional.empty(),
            false,
            List.of());
    ElectionPlan.Seams seams = new ElectionPlan.Seams(peers, new ElectionPlan.Storage.Volatile());
    Election election =
        engine.start(
            new ElectionPlan(
                PlayedPeers.MEMBERS.get(0), PlayedPeers.MEMBERS, settings, seams, users));
    // A task as programs have them: it works until it is interrupted.
    var unused = election.whileLeader(leadership -> new CountDownLatch(1).await());
    return election;
  }

  /**
   * The peers of the member that rehearses. They say yes to everything, and all messages are
   * encoded and decoded.
   */
  private static final class PlayedPeers implements TransportProvider, NonBlockingTransport {

    static final String GROUP = "rehearsal";

    static final List<Member> MEMBERS =
        Stream.of("rehearsal-a", "rehearsal-b", "rehearsal-c")
            .map(id -> Member.of(id, id))
            .toList();

    private static final Configuration FIRST = Configurations.founding(MEMBERS);

    /** Short, so that the next leader is active soon. */
    private static final long PROMISE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final WireCodec codec = new WireCodec(GROUP);
    private Optional<RequestHandler> member = Optional.empty();
    private long rounds;
    private volatile String dead = "";

    /** One peer leads and dies. The other one is elected with the vote of the member, and dies. */
    void loseLeaders(long term) {
      String first = MEMBERS.get(1).id();
      String second = MEMBERS.get(2).id();
      lead(first, term);
      die(first);
      ask(new PeerRequest.PreVoteRequest(header(second, term), term + 1, FIRST));
      ask(
          new PeerRequest.VoteRequest(
              header(second, term + 1), FIRST, PROMISE_NANOS, Optional.empty()));
      lead(second, term + 1);
      die(second);
    }

    private void lead(String peer, long term) {
      ask(
          new PeerRequest.Heartbeat(
              header(peer, term), PROMISE_NANOS, FIRST.id(), Optional.of(FIRST)));
    }

    private void die(String peer) {
      dead = peer;
      member.orElseThrow().refused(peer, 1);
      member.orElseThrow().suspect(peer, Evidence.CONNECT_REFUSED);
    }

    private RequestHeader header(String peer, long term) {
      return new RequestHeader(sender(peer), term, ++rounds);
    }

    private static Sender sender(String peer) {
      return new Sender(peer, 1, ConfigurationMember.VOLATILE_IDENTITY);
    }

    private void ask(PeerRequest request) {
      String peer = request.header().sender().id();
      try {
        Reply unused =
            member
                .orElseThrow()
                .handle(
                    codec.decodeRequest(codec.encode(request)),
                    new RequestHandler.Origin(peer, true, new Speaker.Greeted(peer)));
      } catch (IOException | RequestRefusedException refused) {
        throw new IllegalStateException(refused);
      }
    }

    @Override
    public void send(Member peer, Request request, Duration timeout, ReplyReceiver receiver) {
      try {
        if (peer.id().equals(dead)) {
          throw new ConnectException("its process has ended");
        }
        PeerRequest asked = (PeerRequest) codec.decodeRequest(codec.encode(request));
        receiver.replied(codec.decodeReply(codec.encode(consent(peer.id(), asked))));
      } catch (IOException fault) {
        receiver.failed(fault);
      }
    }

    private static PeerReply consent(String peer, PeerRequest request) {
      ReplyHeader header =
          new ReplyHeader(
              sender(peer),
              request.header().term(),
              request.header().round(),
              Verdict.GRANTED,
              ReplyHeader.Hints.NONE);
      return switch (request) {
        case PeerRequest.PreVoteRequest question -> new PeerReply.PreVoteReply(header);
        case PeerRequest.VoteRequest question -> new PeerReply.VoteReply(header, 0);
        case PeerRequest.Heartbeat heartbeat ->
            new PeerReply.HeartbeatReply(header, heartbeat.configurationId());
        case PeerRequest.TimeoutNow ignored -> new PeerReply.TimeoutNowReply(header);
      };
    }

    @Override
    public String name() {
      return GROUP;
    }

    @Override
    public NonBlockingTransport open(TransportContext context) {
      return this;
    }

    @Override
    public void serve(RequestHandler handler) {
      member = Optional.of(handler);
    }

    @Override
    public void close() {}
  }
}
