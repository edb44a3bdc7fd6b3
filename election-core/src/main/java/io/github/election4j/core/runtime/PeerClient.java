/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Member;
import io.github.election4j.PeerStatus.RoundTrip;
import io.github.election4j.Role;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.WireLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The other members: their addresses, and the result of the latest messages to and from each. The
 * leader still tells removed members that they were removed, so their addresses are kept.
 */
final class PeerClient {

  /** As many as a configuration can hold: enough for the replacement of all members. */
  private static final int MOST_DEPARTED = WireLimits.MAX_MEMBERS;

  /** A peer that is gone gets so many heartbeats within the patience, so that a warning comes. */
  private static final int CALLS_WHILE_GONE = 3;

  private final GroupDriver driver;
  private final NonBlockingTransport transport;
  private final Metrics metrics;
  private final MemberLog log;
  private final Duration heartbeatInterval;
  private final long patienceNanos;
  final HeartbeatRepeater beats;
  private final CampaignLimiter.Permit permit;
  private volatile boolean closed;

  /** Replaced as a whole when the members change, which are these. */
  private volatile Map<String, PeerStats> contacts = Map.of();

  private Configuration known = Configuration.NONE;

  /** The leader that was known last; empty if there was none. */
  private String lastLeader = "";

  /** The members that the transport knows of. */
  private Optional<List<Member>> told = Optional.empty();

  /** Knows no member yet. */
  PeerClient(GroupDriver driver, long patienceNanos) {
    this.driver = driver;
    this.transport = driver.transport;
    this.metrics = driver.metrics;
    this.log = driver.log;
    this.patienceNanos = patienceNanos;
    heartbeatInterval = driver.settings.timing().heartbeatInterval();
    beats =
        new HeartbeatRepeater(
            driver.self, driver.views, driver.clocks, MachineSettings.of(driver.settings));
    permit = driver.threads.host.campaigns.new Permit(driver.executor, driver.settings, this::ask);
  }

  /**
   * Takes the members of a configuration, and keeps the contacts of those that stay. Within steps
   * alone.
   */
  void learn(Configuration configuration) {
    if (known.equals(configuration)) {
      return;
    }
    known = configuration;
    Map<String, PeerStats> next = new LinkedHashMap<>();
    for (ConfigurationMember member : configuration.members()) {
      if (!member.id().equals(driver.self)) {
        Member peer = Configurations.member(member);
        PeerStats contact = contacts.getOrDefault(member.id(), new PeerStats(peer));
        contact.member = peer;
        next.put(member.id(), contact);
      }
    }
    List<Member> peers = next.values().stream().map(contact -> contact.member).toList();
    contacts.values().stream()
        .filter(contact -> !configuration.names(contact.member.id()))
        .limit(MOST_DEPARTED)
        .forEach(contact -> next.put(contact.member.id(), contact));
    contacts = next;
    if (told.equals(Optional.of(peers))) {
      return;
    }
    try {
      transport.peersChanged(peers);
      told = Optional.of(peers);
    } catch (RuntimeException fault) {
      log.warning("the transport failed to learn who the members are", fault);
    }
  }

  Collection<PeerStats> contacts() {
    return contacts.values();
  }

  Optional<PeerStats> find(String peer) {
    return Optional.ofNullable(contacts.get(peer));
  }

  /** Takes note of whether the transport has evidence that a peer is gone. For any thread. */
  void suspect(String peer, boolean gone) {
    PeerStats contact = contacts.get(peer);
    if (contact != null) {
      contact.gone = gone;
    }
  }

  // ---- requests, within steps

  /** Whether the heartbeat to each member is repeated, or was lately in vain since it is gone. */
  boolean needNoHeartbeat() {
    if (beats.areRepeatedToAll()) {
      return true;
    }
    long lately = System.nanoTime() - patienceNanos / CALLS_WHILE_GONE;
    for (PeerStats contact : contacts.values()) {
      String peer = contact.id();
      if (!beats.isRepeatedTo(peer) && !contact.wasGoneAfter(lately) && known.names(peer)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Sends a request; its result comes as an input. The same one again only after the first has
   * failed: a peer that is late would get later with each. A pre-vote waits for the turn of this
   * election, since it binds nobody.
   */
  void call(Effect.Call call) {
    String peer = call.peer();
    PeerRequest request = call.request();
    PeerStats contact = contacts.get(peer);
    if (contact == null) {
      log.debug(() -> "the address of '%s' is not known".formatted(peer));
      driver.executor.execute(() -> driver.process(new Input.CallFailed(peer, request)));
      return;
    }
    boolean repeats = beats.mayRepeat(request) && known.names(peer);
    boolean underWay = contact.roundUnderWay == request.header().round();
    if (closed || underWay || (repeats && beats.isRepeatedTo(peer))) {
      return;
    }
    beats.endTo(peer);
    Duration patience =
        call.timeoutNanos() > 0
            ? Duration.ofNanos(call.timeoutNanos())
            : driver.settings.timing().rpcTimeout();
    Rpc attempt = new Rpc(contact, request, patience, repeats);
    contact.question = Optional.empty();
    if (!(request instanceof PreVoteRequest) || permit.isHeld()) {
      attempt.begin();
    } else {
      contact.question = Optional.of(attempt);
      PeerStats last = contacts.get(lastLeader);
      permit.request(preferred().equals(driver.self), last != null && last.gone);
    }
  }

  /** The voter of the highest priority that may be elected next; this member if none is higher. */
  private String preferred() {
    String preferred = driver.self;
    int highest = driver.machine.self().priority();
    for (ConfigurationMember member : known.members()) {
      PeerStats contact = contacts.get(member.id());
      boolean competes = contact != null && !contact.gone && !member.id().equals(lastLeader);
      if (competes && member.voter() && member.priority() > highest) {
        preferred = member.id();
        highest = member.priority();
      }
    }
    return preferred;
  }

  /** Whether questions wait for the turn of this election, or for their answers. */
  boolean areQuestionsPending() {
    return areQuestionsWaiting() || (permit.awaitsReplies() && isAnyAsked());
  }

  boolean areQuestionsWaiting() {
    for (PeerStats contact : contacts.values()) {
      if (contact.question.isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** Without a lambda, which would be linked after the loss of a leader. */
  private boolean isAnyAsked() {
    for (PeerStats contact : contacts.values()) {
      if (contact.isAsked()) {
        return true;
      }
    }
    return false;
  }

  private boolean ask() {
    driver.awaitAnswers();
    boolean any = false;
    for (PeerStats contact : contacts.values()) {
      Optional<Rpc> question = contact.question;
      contact.question = Optional.empty();
      question.ifPresent(Rpc::begin);
      any |= question.isPresent();
    }
    return any;
  }

  /** Takes note of what the machine shows. */
  void shown(NodeView view) {
    beats.shown(view);
    if (view.leader().isPresent()) {
      String leader = view.leader().get().id();
      if (areQuestionsWaiting() && leader.equals(preferred())) {
        permit.onPreferredElected();
      }
      lastLeader = leader;
      contacts.values().forEach(contact -> contact.question = Optional.empty());
      if (view.role() == Role.LEADER) {
        permit.onElected();
      } else {
        permit.release();
      }
    }
  }

  private void beginRepetition(Rpc heartbeat) {
    PeerStats contact = heartbeat.contact;
    long round = heartbeat.request.header().round();
    if (!closed
        && !heartbeat.repetitionEnded
        && beats.mayRepeat(heartbeat.request)
        && driver.machine.counts(contact.member.id(), round)) {
      heartbeat.repetition =
          Optional.of(beats.begin(contact.id(), round, heartbeat.endOfRepetition));
    } else {
      heartbeat.endOfRepetition.run();
    }
  }

  private void repetitionEnded(Rpc heartbeat) {
    heartbeat.repetitionEnded = true;
    if (heartbeat.repetition.isEmpty()) {
      return;
    }
    if (beats.haveNews()) {
      // The machine has to hear of the last answers while they are known.
      driver.process(new Input.TimerFired());
    }
    // The answer to a request that is under way may stand again.
    if (beats.hasEnded(heartbeat.repetition.get())
        && heartbeat.contact.roundUnderWay == PeerStats.NO_ROUND) {
      driver.process(new Input.RepetitionEnded());
    }
  }

  /** Sends nothing more. */
  void close() {
    closed = true;
    beats.endAll();
    permit.release();
  }

  /** The counters of the transport; none if it fails to give them, because a status never fails. */
  Map<String, Long> counters() {
    try {
      return transport.counters();
    } catch (RuntimeException fault) {
      log.debug("the transport does not say what it has counted", fault);
      return Map.of();
    }
  }

  /** One request to a peer. */
  private final class Rpc implements ReplyReceiver {

    private final PeerStats contact;
    private final PeerRequest request;
    private final Duration timeout;
    private final boolean repeats;
    private long askedNanos;

    /** Ends the repetition, if the transport repeats the request. */
    private volatile Runnable endOfRepetition = () -> {};

    /** Present when the machine has accepted the answer that is repeated. */
    private volatile Optional<HeartbeatRepeater.Repetition> repetition = Optional.empty();

    /** Another thread of the transport may report the end before the repetition has begun here. */
    private boolean repetitionEnded;

    Rpc(PeerStats contact, PeerRequest request, Duration timeout, boolean repeats) {
      this.contact = contact;
      this.request = request;
      this.timeout = timeout;
      this.repeats = repeats;
    }

    void begin() {
      contact.roundUnderWay = request.header().round();
      metrics.asked(request);
      askedNanos = System.nanoTime();
      transport.send(contact.member, request, timeout, this);
    }

    private void end(Input result) {
      if (contact.roundUnderWay == request.header().round()) {
        contact.roundUnderWay = PeerStats.NO_ROUND;
      }
      driver.executor.execute(
          () -> {
            if (request instanceof PreVoteRequest) {
              permit.onPreVoteResult(result, isAnyAsked());
            } else if (request instanceof Heartbeat && result instanceof Input.ReplyReceived) {
              permit.onHeartbeatReply();
            }
            driver.process(result);
          });
    }

    @Override
    public void replied(Reply reply) {
      if (reply instanceof PeerReply answer) {
        long now = System.nanoTime();
        contact.onReply(answer, askedNanos, now);
        String peer = contact.member.id();
        metrics.answeredBy(peer, request, now - askedNanos);
        end(new Input.ReplyReceived(peer, request, answer));
      } else {
        failed(new IOException("a reply of another kind came: " + reply));
      }
    }

    @Override
    public Duration repeatEvery() {
      return repeats ? heartbeatInterval : Duration.ZERO;
    }

    @Override
    public void replied(Reply reply, Runnable end) {
      endOfRepetition = end;
      replied(reply);
      driver.executor.execute(() -> beginRepetition(this));
    }

    @Override
    public void repliedAgain(long sentNanos) {
      long now = System.nanoTime();
      contact.answeredAgain(now - sentNanos, now);
      if (!metrics.answeredAgain(now - sentNanos)) {
        metrics.answeredLate(contact.id(), now - sentNanos);
      }
      long clockNanos = driver.clocks.nanoTime();
      if (beats.isStalled(clockNanos)) {
        endOfRepetition.run();
        // The transport does not report an end by this side. A sole voter keeps its lease through
        // the stall, and would otherwise never send this peer another heartbeat.
        repliesNoMore();
      } else if (repetition.isPresent()) {
        beats.answered(repetition.get(), sentNanos, clockNanos);
      }
    }

    @Override
    public void repliesNoMore() {
      driver.executor.execute(() -> repetitionEnded(this));
    }

    @Override
    public void failed(IOException reason) {
      String peer = contact.member.id();
      log.debug(() -> "no reply from '%s': %s".formatted(peer, reason));
      contact.onCallFailed(reason, System.nanoTime(), patienceNanos);
      metrics.notAnswered(request);
      end(new Input.CallFailed(peer, request));
    }
  }

  /**
   * The result of the latest messages to and from one peer. Each heartbeat writes here, so there is
   * no lock and no allocation; readers work out the meaning. The fields are written one by one, so
   * a reader may see those of two messages that came at the same time.
   */
  static final class PeerStats {

    private static final Optional<IOException> NONE = Optional.empty();
    private static final Sender NOBODY = new Sender("nobody", 0, 0);
    private static final long NO_ROUND = -1;

    /** The latest question that it has not answered yet. */
    private volatile long roundUnderWay = NO_ROUND;

    /** A question that waits for the turn of this election. Used within steps alone. */
    private Optional<Rpc> question = Optional.empty();

    private volatile Member member;
    private volatile boolean met;
    private volatile long metNanos;
    final RoundTrips roundTrips = new RoundTrips();
    private volatile Sender sender = NOBODY;
    volatile Verdict toldUs = Verdict.GRANTED;
    volatile Verdict toldIt = Verdict.GRANTED;
    volatile Optional<IOException> failure = NONE;
    private volatile long failingSinceNanos;
    private volatile long failedNanos;

    /** Whether the transport has evidence of its end, and will say when that is refuted. */
    private volatile boolean gone;

    /** The origin of its latest request; empty if none has come. */
    volatile String calledFrom = "";

    private volatile long calledNanos;

    /** Whether operators were warned of its silence. Used by the thread that looks. */
    boolean missed;

    PeerStats(Member member) {
      this.member = member;
    }

    String id() {
      return member.id();
    }

    private boolean isAsked() {
      return question.isPresent() || roundUnderWay != NO_ROUND;
    }

    /** It has given its last answer again. */
    void answeredAgain(long tookNanos, long nowNanos) {
      roundTrips.record(tookNanos, nowNanos);
      met(nowNanos);
    }

    /** It has answered. */
    void onReply(PeerReply reply, long askedNanos, long nowNanos) {
      answeredAgain(nowNanos - askedNanos, nowNanos);
      toldUs = reply.header().verdict();
      if (toldUs == Verdict.GRANTED) {
        // A peer that grants accepts this node, so an earlier refusal of it is out of date.
        toldIt = Verdict.GRANTED;
      }
      sender = reply.header().sender();
      failure = NONE;
    }

    /** It has sent a request from this address, and got this verdict. */
    void onRequest(Sender itself, String origin, Verdict told, long nowNanos) {
      calledNanos = nowNanos;
      calledFrom = origin;
      sender = itself;
      toldIt = told;
      met(nowNanos);
    }

    void met(long nowNanos) {
      metNanos = nowNanos;
      if (!met) {
        met = true;
      }
    }

    /**
     * It has not answered. A silence begins with the first of several failed calls. A follower may
     * not call its leader for months, and that is no silence. So a call belongs to the same silence
     * only if it comes within the patience after the one before.
     */
    void onCallFailed(IOException reason, long nowNanos, long patienceNanos) {
      if (failure.isEmpty() || nowNanos - failedNanos >= patienceNanos) {
        failingSinceNanos = nowNanos;
      }
      failedNanos = nowNanos;
      failure = Optional.of(reason);
    }

    private boolean wasGoneAfter(long nanos) {
      return gone && failure.isPresent() && failedNanos - nanos > 0;
    }

    /** From the first to the latest of the calls in vain; zero if the latest call was answered. */
    long failingForNanos() {
      return failure.isEmpty() ? 0 : failedNanos - failingSinceNanos;
    }

    Optional<Duration> sinceMet(long nowNanos) {
      return met
          ? Optional.of(Duration.ofNanos(Math.max(0, nowNanos - metNanos)))
          : Optional.empty();
    }

    /** The sender of its latest message; empty if there was none. */
    Optional<Sender> sender() {
      return met ? Optional.of(sender) : Optional.empty();
    }

    /** Whether it is silent and alive: the last request of one that died came at the beginning. */
    boolean callsWhileSilent() {
      return !calledFrom.isEmpty() && calledNanos - failingSinceNanos > failingForNanos() / 2;
    }

    /**
     * The answer times of one peer. Each heartbeat writes here, so there is no lock and no
     * allocation. Two answers that come at the same moment may count as one.
     */
    static final class RoundTrips {

      /** A minute is kept in parts, and forgotten part by part. */
      private static final long PART_NANOS = TimeUnit.SECONDS.toNanos(10);

      /** Those of a minute, and the one that has just begun. */
      private static final int PARTS = 7;

      /** As TCP smooths them (RFC 6298, section 2). */
      private static final int WEIGHT = 8;

      /** Below zero if none has come. Written last, so that readers see the fields below. */
      private volatile long latestNanos = -1;

      private long smoothedNanos;

      /**
       * The number of the present part and its longest time, so that most answers need no array.
       */
      private long part = Long.MIN_VALUE;

      private long longestNanos;

      /** The number of the part that each place holds, and the longest time in it. */
      private final AtomicLongArray parts = new AtomicLongArray(PARTS);

      private final AtomicLongArray longest = new AtomicLongArray(PARTS);

      /** An answer took so long. */
      void record(long nanos, long nowNanos) {
        smoothedNanos = latestNanos < 0 ? nanos : smoothedNanos + (nanos - smoothedNanos) / WEIGHT;
        long present = Math.floorDiv(nowNanos, PART_NANOS);
        if (present != part || nanos > longestNanos) {
          part = present;
          longestNanos = nanos;
          longest.set(Math.floorMod(present, PARTS), nanos);
          parts.set(Math.floorMod(present, PARTS), present);
        }
        latestNanos = Math.max(0, nanos);
      }

      /** Empty if none has come yet. */
      Optional<RoundTrip> snapshot(long nowNanos) {
        return latestNanos >= 0
            ? Optional.of(
                new RoundTrip(
                    Duration.ofNanos(latestNanos),
                    Duration.ofNanos(smoothedNanos),
                    Duration.ofNanos(worstNanos(nowNanos))))
            : Optional.empty();
      }

      private long worstNanos(long nowNanos) {
        long oldest = Math.floorDiv(nowNanos, PART_NANOS) - PARTS + 1;
        long worst = 0;
        for (int place = 0; place < PARTS; place++) {
          if (parts.get(place) >= oldest) {
            worst = Math.max(worst, longest.get(place));
          }
        }
        return worst;
      }
    }
  }
}
