/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.resumption;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.VoteRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs the state machine of one member of a {@link MachinesRun}, and checks its leases. Its clock
 * shows the true time.
 */
final class MachineHost {

  private static final MachineSettings SETTINGS =
      TestPlan.of(Election.builder().settings())
          .stretchUpTo(Election.builder().stretchUpTo())
          .minimumFounders(2)
          .exactMachineSettings();

  /** No further window opens this long after the end of a lease, so that a cut-off leader ends. */
  private static final long LIMIT_NANOS = 9 * SECOND;

  private final MachinesRun run;
  private final Timeline timeline;
  private final SplittableRandom random;
  private final Member self;
  private final Configuration firstConfiguration;

  /** Takes the reply to each request that the machine has not answered, by the request's number. */
  private final Map<Long, Consumer<PeerReply>> unanswered = new HashMap<>();

  private ElectionMachine machine;
  private Optional<VoteRecord> stored = Optional.empty();
  private Lease shown = Lease.NONE;
  private long requests;
  private long pausedUntil;
  private long timerAt;
  private long windowEndsAt;
  private long gainedAt;
  private long activeUntil = -1;

  MachineHost(MachinesRun run, Member self, List<Member> founders) {
    this.run = run;
    this.self = self;
    timeline = run.timeline();
    random = run.random;
    firstConfiguration =
        founders.contains(self) ? Configurations.bootstrap(founders) : Configuration.NONE;
  }

  String id() {
    return self.id();
  }

  boolean isActive() {
    return shown.isValid(timeline.now());
  }

  /** Starts a process, and ends the previous one without notice. */
  void start() {
    long identity =
        run.hasVolatileVotes
            ? ConfigurationMember.VOLATILE_IDENTITY
            : NodeIdentity.identityOf(random.nextLong());
    machine =
        new ElectionMachine(
            new NodeIdentity(self, 1 + timeline.now() / MILLISECOND, identity),
            SETTINGS,
            stored.filter(_ -> !run.hasVolatileVotes),
            firstConfiguration,
            random.split());
    activeUntil = Math.min(activeUntil, timeline.now());
    shown = Lease.NONE;
    pausedUntil = 0;
    step(new Input.Started(true));
  }

  void pauseFor(long nanos) {
    pausedUntil = Math.max(pausedUntil, timeline.now() + nanos);
  }

  void deliver(Input input) {
    deliver(machine, input);
  }

  /** Inputs that have waited for the end of a pause arrive in any order. */
  private void deliver(ElectionMachine addressee, Input input) {
    if (!addressee.equals(machine)) {
      return;
    }
    long now = timeline.now();
    if (now < pausedUntil) {
      timeline.at(pausedUntil + random.nextLong(3 * MILLISECOND), () -> deliver(addressee, input));
      return;
    }
    Lease lease = machine.lease();
    if (lease.isExpired(now) && now >= windowEndsAt && now - lease.untilNanos() < LIMIT_NANOS) {
      windowEndsAt = now + SETTINGS.leaseNanos();
      step(new Input.Paused(lease.untilNanos(), windowEndsAt));
    }
    if (!machine.ignores(input)) {
      step(input);
    }
  }

  private void step(Input input) {
    ElectionMachine own = machine;
    for (Effect effect : own.step(input, timeline.now())) {
      switch (effect) {
        case Effect.Persist persist -> persist(own, persist.record());
        case Effect.Respond respond -> unanswered.remove(respond.number()).accept(respond.reply());
        case Effect.Call call -> call(own, run.hostOf(call.peer()), call.request());
        case Effect.ArmTimer arm -> armTimer(own, arm.atNanos());
        case Effect.EndTasks end ->
            timeline.after(
                random.nextLong(200 * MILLISECOND),
                () -> deliver(own, new Input.TasksEnded(end.term())));
        case Effect.Publish publish -> show(publish.view().lease());
        default -> {}
      }
    }
    // Members with volatile votes can elect two leaders in one term, and a leader fails on that.
    if (own.view().role() == Role.FAILED && !run.hasVolatileVotes) {
      throw new Violation(
          Invariant.NODE_FAILS_FOR_A_REASON, own.view().cluster().failure().orElseThrow());
    }
  }

  private void persist(ElectionMachine own, VoteRecord record) {
    timeline.after(
        random.nextLong((random.nextInt(4) == 0 ? 300 : 5) * MILLISECOND),
        () -> {
          if (own.equals(machine)) {
            stored = Optional.of(record);
            deliver(new Input.RecordDurable());
          }
        });
  }

  private void armTimer(ElectionMachine own, long at) {
    timerAt = at;
    timeline.at(
        at,
        () -> {
          if (timerAt == at) {
            deliver(own, new Input.TimerFired());
          }
        });
  }

  private void call(ElectionMachine own, MachineHost peer, PeerRequest request) {
    Consumer<PeerReply> back =
        reply ->
            run.carry(
                peer, this, () -> deliver(own, new Input.ReplyReceived(peer.id(), request, reply)));
    run.carry(this, peer, () -> peer.receive(request, back));
  }

  private void receive(PeerRequest request, Consumer<PeerReply> back) {
    unanswered.put(++requests, back);
    deliver(new Input.RequestReceived(requests, request, new Input.Caller("", true)));
  }

  private void show(Lease lease) {
    long now = timeline.now();
    if (lease.isValid(now)) {
      if (shown.isExpired(now)) {
        requireNone(this::hasLedInGap, Invariant.NO_LEADER_IN_GAP);
        run.resumptions.add(machine.unfinishedChange().isPresent(), run.hasVolatileVotes);
      }
      requireNone(
          other -> other.activeUntil > now && !run.hasVolatileVotes, Invariant.ONE_ACTIVE_LEADER);
      gainedAt = shown.held() ? gainedAt : now;
      activeUntil = lease.untilNanos();
      windowEndsAt = 0;
    } else {
      if (shown.isExpired(now) && !lease.held() && others().anyMatch(this::hasLedInGap)) {
        run.overtakenLeaders++;
      }
      activeUntil = Math.min(activeUntil, now);
    }
    shown = lease;
  }

  /**
   * Volatile votes allow overlapping leases anyway, so only a leader that began in the gap counts.
   */
  private boolean hasLedInGap(MachineHost other) {
    return (run.hasVolatileVotes ? other.gainedAt : other.activeUntil) > shown.untilNanos();
  }

  private Stream<MachineHost> others() {
    return run.hosts.stream().filter(other -> !other.equals(this));
  }

  private void requireNone(Predicate<MachineHost> conflicts, Invariant invariant) {
    Optional<MachineHost> other = others().filter(conflicts).findFirst();
    if (other.isPresent()) {
      throw new Violation(
          invariant,
          "%s shows a lease in term %d at %d ms, despite %s"
              .formatted(id(), machine.term(), timeline.now() / MILLISECOND, other.get().id()));
    }
  }
}
