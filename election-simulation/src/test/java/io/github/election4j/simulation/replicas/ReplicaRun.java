/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.internal.engine.ReplicaList;
import io.github.election4j.simulation.checks.Exclusivity;
import io.github.election4j.simulation.checks.Resumptions;
import io.github.election4j.simulation.checks.Roster;
import io.github.election4j.simulation.checks.Run;
import io.github.election4j.simulation.checks.Services;
import io.github.election4j.simulation.jobs.JobHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replicas under an {@link Orchestrator}, over a network that delays, reorders and loses messages.
 */
public final class ReplicaRun implements Run, ReplicaHosts {

  private static final int REPORTED_LINES = Integer.getInteger("simulation.lines", 60);

  private static final int MAX_LINES_AT_INSTANT = 1_000;

  /** Its run begins with each leadership, and never ends by itself. */
  private static final NightlyJob ENDLESS_JOB =
      new NightlyJob(0, 3_600 * SECOND).withDelay(Duration.ofDays(1));

  final ReplicaPlan plan;
  final SplittableRandom random;
  final List<NodeClock> clocks;

  /** One for each application. */
  final List<Exclusivity> exclusivities;

  /** The messages of all warnings so far. */
  final List<String> warnings = new ArrayList<>();

  final Resumptions resumptions = new Resumptions();

  /** Present if the applications schedule jobs. */
  final Optional<JobHistory> jobs;

  private final Timeline timeline;
  private final Roster roster;
  private final Orchestrator orchestrator;
  private final List<Optional<SimulatedReplica>> processes = new ArrayList<>();
  private final long[][] cutUntil;
  private final List<Supplier<String>> lines = new ArrayList<>();
  private final int lossOdds;

  /** Whether {@link #run} gives the replicas {@link #ENDLESS_JOB}, and keeps pausing leaders. */
  private final boolean pausesInRuns;

  /** Present if the replicas have service addresses. */
  Optional<Services> services = Optional.empty();

  /** Present if the replicas have a nightly job. */
  Optional<NightlyJob> nightlyJob = Optional.empty();

  private long lastLineNanos;
  private int linesAtInstant;

  public ReplicaRun(long seed) {
    this(ReplicaPlan.draw(new SplittableRandom(seed)), seed);
  }

  public ReplicaRun(ReplicaPlan plan, long seed) {
    this(plan, seed, new Timeline(), Optional.empty());
  }

  public ReplicaRun(ReplicaPlan plan, long seed, Timeline timeline, Optional<JobHistory> jobs) {
    this.plan = plan;
    this.timeline = timeline;
    this.jobs = jobs;
    random = new SplittableRandom(seed).split();
    clocks = Stream.generate(() -> ReplicaPlan.newClock(random)).limit(plan.hosts()).toList();
    if (jobs.isPresent()) {
      // A wall clock drifts with its process, which would soon exceed the skew of the plan.
      clocks.forEach(clock -> clock.changeRate(0, NodeClock.TRUE_RATE));
    }
    roster = new Roster(IntStream.range(0, plan.hosts()).mapToObj(this::memberAt).toList());
    exclusivities =
        Stream.generate(() -> new Exclusivity(roster, timeline, clocks, plan.demandsExclusivity()))
            .limit(plan.applications())
            .toList();
    clocks.forEach(clock -> processes.add(Optional.empty()));
    cutUntil = new long[plan.hosts()][plan.hosts()];
    lossOdds = !plan.isLossy() || jobs.isPresent() || random.nextBoolean() ? Integer.MAX_VALUE : 30;
    orchestrator = new Orchestrator(plan, timeline, random, this);
    // Other plans bound the time without a leader, or allow two leaders.
    pausesInRuns = seed % 8 == 4 && plan.isLossy() && plan.keepsAssumptions();
  }

  public static ReplicaRun ofPods(long seed) {
    return new ReplicaRun(ReplicaPlan.drawForPods(new SplittableRandom(seed)), seed);
  }

  @Override
  public void run() {
    // Services takes all envelopes, so the records of a job would reach nobody.
    if (pausesInRuns && services.isEmpty()) {
      nightlyJob = Optional.of(ENDLESS_JOB);
      orchestrator.addPausesOfLeaders();
    }
    runSilently(() -> {
      orchestrator.run();
      services.ifPresent(Services::awaitLearned);
    });
  }

  /** Gives the replicas service addresses. Call before {@link #run}. */
  public Services addServices() {
    services = Optional.of(new Services(timeline));
    return services.get();
  }

  /** Lets a script act on the first application, in place of the random faults. */
  public void play(Consumer<Application> script) {
    runSilently(() -> script.accept(orchestrator.firstApplication()));
  }

  public static void runSilently(Runnable steps) {
    // On a thread of its own, because nothing ends the silence of a thread.
    CompletableFuture<Void> done =
        CompletableFuture.runAsync(
            () -> {
              MemberLog.silenceCurrentThread();
              steps.run();
            },
            task -> Thread.ofPlatform().start(task));
    try {
      done.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof Violation violation ? violation : failed;
    }
  }

  @Override
  public Timeline timeline() {
    return timeline;
  }

  int leaderships() {
    return orchestrator.leaderships();
  }

  /** The plan and the last events. */
  String report() {
    return plan
        + "\n"
        + String.join(
            "\n",
            lines.stream()
                .skip(Math.max(0, lines.size() - REPORTED_LINES))
                .map(Supplier::get)
                .toList());
  }

  @Override
  public Member memberAt(int host) {
    return ReplicaList.memberAt(
        "10.0.%d.%d".formatted(1 + host * ReplicaPlan.NODES / plan.hosts(), 10 + host));
  }

  @Override
  public Replica start(Launch launch) {
    SimulatedReplica replica = new SimulatedReplica(this, launch);
    processes.set(launch.host(), Optional.of(replica));
    replica.start();
    return replica;
  }

  @Override
  public void cut(int one, int other, long nanos) {
    cutOneWay(one, other, nanos);
    cutOneWay(other, one, nanos);
  }

  void cutOneWay(int from, int to, long nanos) {
    cutUntil[from][to] = Math.max(cutUntil[from][to], timeline.now() + nanos);
  }

  @Override
  public void trace(String subject, Object event) {
    if (event instanceof ElectionEvent.Warning warning) {
      warnings.add(warning.message());
    }
    long now = timeline.now();
    linesAtInstant = now == lastLineNanos ? linesAtInstant + 1 : 0;
    lastLineNanos = now;
    if (linesAtInstant > MAX_LINES_AT_INSTANT) {
      // A loop of steps never returns to the timeline, so its process must end first.
      timeline.fail(new Violation(Invariant.TIME_GOES_ON, subject + " changes without an end"));
      processes.forEach(process -> process.ifPresent(SimulatedReplica::abandon));
    }
    lines.add(() -> "%8d ms  %-8s %s".formatted(now / MILLISECOND, subject, event));
  }

  int hostOf(Member member) {
    return member.id().startsWith(SimulatedReplica.GUESSED)
        ? Integer.parseInt(member.id().substring(SimulatedReplica.GUESSED.length()))
        : roster.index(member.id());
  }

  Optional<SimulatedReplica> processAt(Member address) {
    return latestProcessAt(address).filter(process -> process.isListeningAt(address));
  }

  /** The process may have ended. */
  Optional<SimulatedReplica> latestProcessAt(Member address) {
    return processes.get(hostOf(address));
  }

  /** Runs {@code arrival} when a message has crossed the network, if it does. */
  void carry(int from, int to, Runnable arrival) {
    if (timeline.now() >= cutUntil[from][to] && random.nextInt(lossOdds) != 0) {
      long longest = random.nextInt(lossOdds) == 0 ? 400 * MILLISECOND : 3 * MILLISECOND;
      timeline.after(random.nextLong(longest), arrival);
    }
  }
}
