/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import io.github.election4j.Activation;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Input.HeartbeatsAcked.Beat;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.simulation.Cluster.World;
import io.github.election4j.core.simulation.Messenger.CallTimeouts;
import io.github.election4j.core.simulation.Messenger.Delivery;
import io.github.election4j.core.simulation.Messenger.OutgoingCall;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.VoteRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/**
 * One process of a node, from its start to its end: does what the runtime does, in virtual time.
 * Takes one input at a time and executes its effects in order, each completely before the next;
 * while it is held (paused, or waiting for the disk) inputs queue up.
 */
final class NodeProcess {

  /** One of so many heartbeats is repeated, so that there are others, too. */
  private static final int REPEATED_PART = 3;

  private final SimulatedNode node;
  private final World world;
  private final Messenger messenger;
  private final Watch watch;
  private final MachineUnderTest machine;
  private final SplittableRandom random;
  private final Deque<Delivery> inbox = new ArrayDeque<>();

  /** A request that was taken in, and when, on the node's clock. */
  record Asked(
      Input.RequestReceived received,
      OutgoingCall call,
      long stepNanos,
      long promisedNanos,
      ConfigurationId inForce) {}

  /** What is durable at a moment, and what the node's clock reads then. */
  record Instant(Optional<VoteRecord> durable, long nowNanos) {}

  private NodeView view;
  private List<Effect> effects = List.of();
  private int nextEffect;

  /** Whether what is shown was looked at since the last step. */
  private boolean shown = true;

  private final Map<Long, Asked> unanswered = new HashMap<>();
  private long requests;

  /** The request that came with the latest step; 0 if another input came. */
  private long latestRequest;

  /** The leader's heartbeat that this node answers again and again. */
  private Optional<Repetition> heard = Optional.empty();

  /** When that was heard again, if the machine does not know. */
  private OptionalLong heardNanos = OptionalLong.empty();

  /** This node's heartbeats that are repeated, by the indexes of the peers. */
  private final Map<Integer, Repetition> repeated = new HashMap<>();

  /** Whether peers have answered them since the machine heard of it. */
  private boolean anyNews;

  private final Map<Integer, OutgoingCall> latestCalls = new HashMap<>();

  private long stepNanos;
  private int holds;
  private boolean ended;
  private boolean proceeding;
  private boolean lingering;
  private Optional<VoteRecord> beingWritten = Optional.empty();
  private boolean hangs;
  private final ProcessTimer timer;
  private final CallTimeouts timeouts;

  NodeProcess(SimulatedNode node, MachineUnderTest machine, SplittableRandom random) {
    this.node = node;
    this.world = node.cluster().world();
    this.messenger = node.cluster().messenger();
    this.watch = node.cluster().watch();
    this.machine = machine;
    this.random = random;
    this.view = machine.view();
    this.timer =
        new ProcessTimer(
            world.timeline(), node.clock(), () -> deliver(Delivery.of(new Input.TimerFired())));
    this.timeouts = messenger.timeouts(node.clock());
  }

  SimulatedNode node() {
    return node;
  }

  Sender sender() {
    return machine.sender();
  }

  /** What it shows to readers that take no lock. */
  NodeView view() {
    return view;
  }

  boolean hasEnded() {
    return ended;
  }

  CallTimeouts timeouts() {
    return timeouts;
  }

  long nextRequest() {
    return ++requests;
  }

  void deliver(Delivery delivery) {
    if (!ended) {
      inbox.add(delivery);
      proceed();
    }
  }

  // ---- heartbeats that are repeated

  /** Whether it would take a step at once. */
  boolean isIdle() {
    return !ended && holds == 0 && !proceeding && inbox.isEmpty() && !hasStopped();
  }

  void sends(OutgoingCall call) {
    latestCalls.put(call.peer(), call);
  }

  /** The answer to a request that is under way may stand again. */
  void isRepeatedNoMore(int peer, Repetition heartbeat) {
    deliver(Delivery.of(new Input.TimerFired()));
    boolean unused = repeated.remove(peer, heartbeat);
    OutgoingCall latest = latestCalls.get(peer);
    if (latest == null || latest.isSettled()) {
      deliver(Delivery.of(new Input.RepetitionEnded()));
    }
  }

  void repeatTo(int peer, Repetition heartbeat) {
    Repetition before = repeated.put(peer, heartbeat);
    if (before != null) {
      before.endByLeader();
    }
  }

  /** Whether a request need not be sent, because it is repeated. Any other ends the repetition. */
  boolean isRepeated(int peer, PeerRequest request) {
    Repetition present = repeated.get(peer);
    boolean covered =
        present != null && present.stands() && Repetition.mayRepeat(request) && view.lease().held();
    if (present != null && !covered) {
      present.endByLeader();
      repeated.remove(peer);
    }
    return covered;
  }

  /** The machine hears of it soon, or before its next input. */
  void hearAgain(Asked asked, PeerReply answer) {
    heardNanos = OptionalLong.of(now());
    if (random.nextBoolean()) {
      deliver(Delivery.of(new Input.TimerFired()));
    }
    Asked again =
        new Asked(asked.received(), asked.call(), now(), asked.promisedNanos(), asked.inForce());
    watch.responds(
        node.index(), again, new Effect.Respond(asked.received().number(), answer), instant());
  }

  boolean counts(String peer, PeerRequest request) {
    return machine.countsConfirmations(peer, request);
  }

  /** Readers see a longer lease at once. The machine hears of it soon, or with its next input. */
  void answeredAgain(OutgoingCall call, PeerReply answer) {
    watch.replied(node.index(), call, answer, view, now());
    anyNews = true;
    renewLease();
    if (random.nextBoolean() && isIdle()) {
      deliver(Delivery.of(new Input.TimerFired()));
    }
  }

  private void renewLease() {
    NodeView renewed = machine.renew(view, this::confirmedSentNanos, now());
    if (!renewed.lease().equals(view.lease())) {
      stepNanos = now();
      show(renewed);
    }
  }

  private long confirmedSentNanos(String peer, long neverNanos) {
    return repeated.values().stream()
        .filter(heartbeat -> heartbeat.peer().equals(peer))
        .flatMap(heartbeat -> heartbeat.latest().stream())
        .mapToLong(Beat::sentNanos)
        .findFirst()
        .orElse(neverNanos);
  }

  /** What the machine has not heard of. An answer that came after the lease counts no more. */
  private Optional<Input> news() {
    if (heardNanos.isPresent()) {
      return Optional.of(new Input.LeaderHeard(heardNanos.getAsLong()));
    }
    boolean told = anyNews && view.lease().isValid(now());
    anyNews = false;
    if (!told) {
      return Optional.empty();
    }
    Map<String, Beat> beats = new HashMap<>();
    for (Repetition heartbeat : repeated.values()) {
      heartbeat.latest().ifPresent(beat -> beats.put(heartbeat.peer(), beat));
    }
    return Optional.of(new Input.HeartbeatsAcked(beats));
  }

  /** Stops everything until {@link #release} was called as often. */
  void hold() {
    holds++;
  }

  void release() {
    holds = Math.max(0, holds - 1);
    proceed();
  }

  /** Goes on after a pause, and takes what came meanwhile in any order. */
  void releaseLate() {
    if (random.nextBoolean()) {
      List<Delivery> shuffled = new ArrayList<>(inbox);
      for (int last = shuffled.size() - 1; last > 0; last--) {
        Collections.swap(shuffled, last, random.nextInt(last + 1));
      }
      inbox.clear();
      inbox.addAll(shuffled);
    }
    release();
  }

  /** Ends the process at once. What is being written may become durable or not. */
  void end() {
    ended = true;
    timer.cancel();
    if (beingWritten.isPresent()
        && (random.nextBoolean() || node.store().hasWritten(beingWritten.get()))) {
      commit(beingWritten.get());
    }
    beingWritten = Optional.empty();
  }

  void clockChanged() {
    timer.clockChanged();
  }

  private void proceed() {
    if (proceeding) {
      return;
    }
    proceeding = true;
    while (holds == 0 && !ended) {
      if (nextEffect < effects.size()) {
        Effect effect = effects.get(nextEffect);
        if (!node.hazardStrikes(effect)) {
          nextEffect++;
          execute(effect);
        }
      } else if (!shown) {
        shown = true;
        requireAnswers();
        watch.shown(node.index(), view, machine.view());
      } else if (hasStopped() && !lingering) {
        lingering = true;
        node.processStopped(view.role());
      } else if (inbox.isEmpty()) {
        break;
      } else {
        step(inbox.poll());
      }
    }
    proceeding = false;
  }

  /** Only the disk may keep an answer back, and only while it works. */
  private void requireAnswers() {
    if (!unanswered.isEmpty() && (beingWritten.isEmpty() || hasStopped()) && nothingDue()) {
      throw new Violation(
          Invariant.ONE_RESPONSE_A_REQUEST,
          "%s does not answer %s".formatted(node.id(), unanswered.values()));
    }
  }

  /** Whether no word of the disk is under way to the machine. */
  private boolean nothingDue() {
    return inbox.stream()
        .noneMatch(
            due ->
                due.input() instanceof Input.RecordDurable || due.input() instanceof Input.Failed);
  }

  private boolean hasStopped() {
    return view.role() == Role.CLOSED || view.role() == Role.FAILED;
  }

  private void step(Delivery delivery) {
    Optional<Input> news = news();
    if (news.isEmpty()) {
      take(delivery);
      return;
    }
    if (!(delivery.input() instanceof Input.TimerFired)) {
      inbox.addFirst(delivery);
    }
    take(Delivery.of(news.get()));
  }

  private void take(Delivery delivery) {
    Input input = delivery.input();
    latestRequest = input instanceof Input.RequestReceived received ? received.number() : 0;
    if (heard.isPresent()
        && !(input instanceof Input.LeaderHeard)
        && machine.endsRepeatedReply(input)) {
      heard.get().endByFollower();
      heard = Optional.empty();
    }
    stepNanos = now();
    heardNanos = OptionalLong.empty();
    world.trace().add(node.index(), Trace.Verb.TAKES, input);
    watch.takes(node.index(), input, instant());
    if (input instanceof Input.ReplyReceived received && delivery.isReplyTo(this)) {
      watch.replied(node.index(), delivery.call(), received.reply(), view, now());
    }
    if (input instanceof Input.RequestReceived received) {
      unanswered.put(received.number(), asked(received, delivery.call()));
    }
    try {
      effects = machine.step(input, stepNanos);
    } catch (RuntimeException thrown) {
      throw new Violation(
          Invariant.NODE_FAILS_FOR_A_REASON,
          "the step of %s with %s threw %s".formatted(node.id(), input, thrown),
          thrown);
    }
    nextEffect = 0;
    shown = false;
    watch.stepped(node.index(), input, effects, node.store().load());
  }

  private Asked asked(Input.RequestReceived received, OutgoingCall call) {
    long promised = watch.promisedToOthers(node.index(), received.request(), stepNanos);
    return new Asked(received, call, stepNanos, promised, view.cluster().configuration().id());
  }

  private Instant instant() {
    return new Instant(node.store().load(), now());
  }

  long now() {
    return node.clock().read(world.timeline().now());
  }

  private void execute(Effect effect) {
    world.trace().add(node.index(), Trace.Verb.DOES, effect);
    switch (effect) {
      case Effect.Persist persist -> persist(persist.record());
      case Effect.Respond respond -> respond(respond);
      case Effect.Call call -> {
        watch.calls(node.index(), call.request(), node.store().load(), now());
        messenger.call(this, call, now());
      }
      case Effect.ArmTimer arm -> timer.arm(arm.atNanos());
      case Effect.Publish publish -> show(publish.view());
      case Effect.Announce announce -> announce(announce.event());
      case Effect.EndTasks endTasks -> endTasks(endTasks.term());
      case Effect.HandOverEnded ignored -> {}
      case Effect.ReplyRefused ignored -> {}
      case Effect.StopRepeating ignored -> {
        repeated.values().forEach(Repetition::endByLeader);
        repeated.clear();
      }
      case Effect.MembersProgress progress ->
          watch.changesMembers(node.index(), progress.outcome(), machine.view());
    }
  }

  private void show(NodeView next) {
    NodeView before = view;
    view = next;
    watch.publishes(node.index(), before, view, stepNanos, instant());
    if (!view.lease().equals(before.lease())) {
      boolean waits = node.settings().activation() == Activation.WHEN_EXCLUSIVE;
      world
          .exclusivity()
          .shows(node.index(), new Exclusivity.Shown(view.term(), waits, view.lease()));
    }
  }

  private void persist(VoteRecord record) {
    watch.persists(node.index(), record);
    boolean fails = node.store().takeFailure();
    if (beingWritten.isPresent()) {
      throw new Violation(
          Invariant.ONE_WRITE_AT_A_TIME, "%s begins to write %s".formatted(node.id(), record));
    }
    beingWritten = Optional.of(record);
    node.store().begin(record);
    hangs = node.store().takeHang();
    if (!hangs) {
      world.timeline().after(node.writeNanos(), fails ? this::failed : this::written);
    }
  }

  /** A write that does not end ends after all. */
  void wakeDisk() {
    if (hangs) {
      hangs = false;
      written();
    }
  }

  /** Nobody knows whether the record is durable. */
  private void failed() {
    if (!ended) {
      VoteRecord record = beingWritten.orElseThrow();
      world.trace().add(node.index(), Trace.Verb.FAILS_TO_DO, record);
      if (random.nextBoolean()) {
        commit(record);
      }
      beingWritten = Optional.empty();
      deliver(Delivery.of(new Input.Failed("the simulated disk failed")));
    }
  }

  private void written() {
    if (!ended) {
      commit(beingWritten.orElseThrow());
      beingWritten = Optional.empty();
      deliver(Delivery.of(new Input.RecordDurable()));
    }
  }

  private void commit(VoteRecord record) {
    node.store().commit(record);
    watch.persisted(node.index(), record, now());
  }

  private void respond(Effect.Respond effect) {
    Asked asked = unanswered.remove(effect.number());
    if (asked == null) {
      throw new Violation(
          Invariant.ONE_RESPONSE_A_REQUEST, "%s answers again: %s".formatted(node.id(), effect));
    }
    watch.responds(node.index(), asked, effect, instant());
    boolean mayStand =
        node.cluster().transportsRepeat()
            && effect.reply().granted()
            && effect.number() == latestRequest
            && beingWritten.isEmpty()
            && !asked.call().isByStranger()
            && Repetition.mayRepeat(asked.received().request());
    if (mayStand && random.nextInt(REPEATED_PART) == 0) {
      Repetition repetition = new Repetition(this, asked, effect.reply());
      heard = Optional.of(repetition);
      messenger.respond(node.index(), asked.call(), effect.reply(), repetition::begin);
    } else {
      messenger.respond(node.index(), asked.call(), effect.reply(), () -> {});
    }
  }

  private void announce(ElectionEvent event) {
    watch.announces(node.index(), event, view, stepNanos, node.store().load());
  }

  private void endTasks(long term) {
    watch.endsTasks(node.index(), term, view, now());
    long nanos = node.taskNanos();
    Input outcome = node.tasksOverrun() ? new Input.TasksOverran(term) : new Input.TasksEnded(term);
    world.timeline().after(nanos, () -> deliver(Delivery.of(outcome)));
  }

  /**
   * The one timer of a process. Arming it later than before, which a follower does at every
   * heartbeat, plans nothing: the occurrence that is planned already looks at the clock and plans
   * the rest.
   */
  static final class ProcessTimer {

    private final Timeline timeline;
    private final NodeClock clock;
    private final Runnable fire;
    private boolean armed;
    private long atNanos;
    private long plannedAt = NodeClock.NEVER;
    private long plan;

    ProcessTimer(Timeline timeline, NodeClock clock, Runnable fire) {
      this.timeline = timeline;
      this.clock = clock;
      this.fire = fire;
    }

    void arm(long newAtNanos) {
      armed = true;
      atNanos = newAtNanos;
      planIfEarlier();
    }

    void cancel() {
      armed = false;
    }

    /** The clock runs at another rate: the timer may be due earlier. */
    void clockChanged() {
      if (armed) {
        planIfEarlier();
      }
    }

    private void planIfEarlier() {
      long due = Math.max(timeline.now(), clock.whenItReads(atNanos));
      if (due < plannedAt) {
        plannedAt = due;
        long thisPlan = ++plan;
        timeline.at(due, () -> look(thisPlan));
      }
    }

    private void look(long thisPlan) {
      if (thisPlan != plan) {
        return;
      }
      plannedAt = NodeClock.NEVER;
      if (!armed) {
        return;
      }
      if (clock.read(timeline.now()) - atNanos < 0) {
        planIfEarlier();
      } else {
        armed = false;
        fire.run();
      }
    }
  }
}
