/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Role;
import io.github.election4j.core.driver.context.DriverContext;
import io.github.election4j.core.driver.context.Eligibility;
import io.github.election4j.core.driver.context.GroupListener;
import io.github.election4j.core.driver.context.PublishedView;
import io.github.election4j.core.driver.context.SerialExecutor;
import io.github.election4j.core.driver.context.TimesInForce;
import io.github.election4j.core.driver.peers.CampaignQueue;
import io.github.election4j.core.driver.peers.HeartbeatRepeater;
import io.github.election4j.core.driver.peers.PeerClient;
import io.github.election4j.core.driver.peers.PeerDirectory;
import io.github.election4j.core.driver.peers.PendingRequests;
import io.github.election4j.core.driver.peers.ReplyRepeater;
import io.github.election4j.core.driver.timeouts.Stretcher;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.machine.RepetitionRules;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.Scheduler;
import io.github.election4j.internal.work.LeaderWork;
import io.github.election4j.internal.work.WorkHost;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.StartOptions;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.VoteRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the machine of one election: it turns what happens into inputs, steps the machine, and
 * executes the effects in their order. It decides no rule, and it never blocks: not for the disk,
 * the log, a listener, a task or a peer. Methods that take time return futures.
 *
 * <h2>Threads</h2>
 *
 * The driver has no thread. Every input is a task of its {@link SerialExecutor}, and runs on the
 * thread that brought it: the transport's for a message, the timer's for a timeout, the disk's for
 * the end of a write. If another thread holds the executor, that one runs it. Threads of the
 * application only queue their tasks, for the scheduler's thread. The public methods are for any
 * thread.
 *
 * <h2>Ownership</h2>
 *
 * The machine and the parts of this package are confined to the executor. A part gets its
 * collaborators and a {@link DriverContext}, never the driver. These values cross threads:
 *
 * <ul>
 *   <li>the {@link PublishedView}, which readers compare with the clock;
 *   <li>the times of beats in {@link HeartbeatRepeater} and {@link ReplyRepeater}, which the
 *       transport writes without a step;
 *   <li>the delays that {@link Stretcher} measures, which only choose the length of promises;
 *   <li>whether a task still runs, and how late the timer is. They decide only how long a close
 *       waits, and whether a stalled election is woken.
 * </ul>
 *
 * <h2>Order</h2>
 *
 * <ol>
 *   <li>Before each input the machine learns of the beats since its last step, and a follower first
 *       ends its repeated reply: {@link #stepAfterBeats}. Otherwise it could vote without knowing
 *       its latest promise.
 *   <li>All effects of a step are executed before the next step. An effect that causes an input
 *       queues it.
 *   <li>The machine orders the effects. It holds back those that depend on a write, and puts the
 *       view without a lease before any reply. So the driver must not reorder them.
 * </ol>
 *
 * <p>A thread may stop anywhere for any time. That cannot extend a lease, because readers compare
 * it with the clock (design, section 4 rule 10, Validity).
 */
public final class GroupDriver {

  private final ElectionMachine machine;
  private final Platform platform;
  private final DriverContext context;
  private final SerialExecutor executor;
  private final Outputs outputs;
  private final PublishedView view;
  private final MachineSettings machineSettings;

  private final SuspensionDetector suspensions;
  private final TimerPolicy timer;
  private final PeerDirectory peers;
  private final Stretcher stretcher;
  private final CampaignQueue campaigns;
  private final HeartbeatRepeater heartbeats;
  private final PeerClient client;
  private final ReplyRepeater replies;
  private final PendingRequests requests;
  private final PendingCommands commands = new PendingCommands();
  private final Eligibility eligibility;
  private final ClusterWatch watch;
  private final LeaderWork work;
  private final LeadershipLifecycle lifecycle;

  private final CompletableFuture<Void> started = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final CompletableFuture<Void> inactive = new CompletableFuture<>();

  private volatile Steering steering = Steering.NONE;

  /** Set when a step has thrown: some of its effects may be missing, so the member must fail. */
  private volatile boolean broken;

  /** Volatile: the timer's thread reads it in {@link #tick}. */
  private volatile boolean released;

  /** The member takes no part before {@link #start}. {@code view} has the machine's first view. */
  public GroupDriver(
      Environment environment,
      ElectionMachine machine,
      ElectionSettings settings,
      PublishedView view,
      Outputs outputs,
      MemberLog log) {
    this.machine = machine;
    this.platform = environment.platform();
    this.outputs = outputs;
    this.view = view;
    machineSettings = machine.settings();

    Scheduler scheduler = environment.scheduler();
    GroupListener listener = outputs.listener();
    RepetitionRules rules = machine.repetition();
    executor = new SerialExecutor(scheduler, log);
    context =
        new DriverContext(platform, scheduler, executor, settings, log, listener, this::process);
    // A shorter suspension ends within the lease.
    suspensions = new SuspensionDetector(platform, machineSettings.leaseNanos() / 2);

    peers =
        new PeerDirectory(
            () -> machine.self().id(), machine.isReplica(), outputs.transport(), listener, log);
    stretcher =
        new Stretcher(
            environment.delays(),
            machine,
            settings.timing(),
            view,
            peers::confirmationDueNanos,
            listener);
    campaigns =
        new CampaignQueue(
            context, environment.campaigns(), machine::self, peers, this::onPermitGranted);
    heartbeats = new HeartbeatRepeater(view, platform, machine.leaseRenewal(), machineSettings);
    client =
        new PeerClient(
            context, outputs.transport(), rules, peers, campaigns, heartbeats, stretcher);
    replies = new ReplyRepeater(platform, rules);
    timer =
        new TimerPolicy(
            context,
            view,
            stretcher,
            new TimerPolicy.Beats(heartbeats, replies, client),
            campaigns,
            new TimerSteps());
    requests = new PendingRequests(rules, replies, peers, listener);
    eligibility = new Eligibility(context::submit, listener::onEligibilityChanged);
    Duration jobGrace = Duration.ofNanos(machineSettings.longestGraceNanos());
    work =
        new LeaderWork(
            newWorkHost(), outputs.launcher(), settings.handOver().taskGrace(), jobGrace);
    watch = new ClusterWatch(work, view.current(), settings.timing().heartbeatInterval().toNanos());
    lifecycle = new LeadershipLifecycle(view, work, outputs.events(), listener, platform);
  }

  private WorkHost newWorkHost() {
    TaskEligibility tasks =
        new TaskEligibility(context, eligibility, view::current, () -> times().timing());
    return new DriverWorkHost(
        context, view, outputs.transport(), tasks, this::announce, this::checkInactive);
  }

  /**
   * The settings for the machine of a driver. Its heartbeats are due a little early, which leaves
   * the timer room to send them together with those of other elections.
   */
  public static MachineSettings machineSettings(ElectionSettings settings, StartOptions options) {
    ElectionSettings.Timing timing = settings.timing();
    Duration interval = timing.heartbeatInterval();
    ElectionSettings.Timing early =
        new ElectionSettings.Timing(
            interval.minusNanos(interval.toNanos() / ElectionTimer.EARLY_DIVISOR),
            timing.minElectionTimeout(),
            timing.maxElectionTimeout(),
            timing.rpcTimeout());
    return MachineSettings.of(settings.withTiming(early), options.yieldAfter(), options.jobGrace())
        .stretchingUpTo(options.stretchUpTo().toNanos());
  }

  // ---- commands

  /**
   * Takes the first step. The result completes when the first record is durable, when that has
   * taken an election timeout, or when the member has failed.
   */
  public CompletableFuture<?> start(boolean eligible) {
    // On the caller's thread, which so gets any error of the transport. No task can run yet.
    peers.update(view.current().cluster().configuration());
    executor.executeAsync(
        () -> {
          context.scheduler().everySecond(this::tick);
          stretcher.onStarted(platform.nanoTime());
          process(eligibility.start(eligible));
          long timeoutNanos = context.settings().timing().minElectionTimeout().toNanos();
          context.scheduler().schedule(timeoutNanos, () -> started.complete(null));
        });
    return CompletableFuture.anyOf(started, ended);
  }

  /** Called once, before {@link #start}. */
  public void setSteering(Steering replicas) {
    steering = replicas;
  }

  /**
   * Runs a task between two steps, unless the member has ended. The status includes the latest
   * confirmations of repeated heartbeats. Not for threads of the application.
   */
  public void inspect(Consumer<NodeStatus> task) {
    executor.execute(
        () -> {
          heartbeats.drainAcks().ifPresent(this::process);
          if (!hasEnded()) {
            task.accept(status());
          }
        });
  }

  private NodeStatus status() {
    return machine.status(platform.nanoTime());
  }

  /** Runs a task between two steps, on a thread of the library. */
  public void executeAsync(Runnable task) {
    executor.executeAsync(task);
  }

  /**
   * Takes the step of {@link Input.Moved} at once, and returns whether the machine has moved. The
   * caller must be a task of {@link #inspect}.
   */
  public boolean move(NodeIdentity next) {
    process(new Input.Moved(next));
    boolean moved = machine.sender().identity() == next.identityHint();
    if (moved) {
      context.listener().onMoved(next.self());
    }
    return moved;
  }

  public boolean isReplica() {
    return machine.isReplica();
  }

  /** The tasks and jobs of this member. */
  public LeaderWork work() {
    return work;
  }

  /** Steps the machine, on the calling thread if possible. Not for threads of the application. */
  public void submit(Input input) {
    context.submit(input);
  }

  /** Steps the machine on a thread of the library. Completes after the step, or at the end. */
  public CompletableFuture<?> submitAsync(Input input) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    executor.executeAsync(
        () -> {
          process(input);
          done.complete(null);
        });
    return CompletableFuture.anyOf(done, ended);
  }

  /**
   * Gives the machine a command whose outcome is an effect of this type. {@code command} runs
   * within the step, so it can check the view; if it throws, the result fails and the machine gets
   * nothing. The result does not complete if the member ends first: see {@link #ended}.
   */
  public <T extends Effect> CompletableFuture<T> ask(
      Class<T> outcomeType, Supplier<Input> command) {
    CompletableFuture<T> outcome = new CompletableFuture<>();
    executor.executeAsync(
        () -> {
          try {
            Input input = command.get();
            commands.add(outcomeType, outcome);
            process(input);
          } catch (RuntimeException refused) {
            outcome.completeExceptionally(refused);
          }
        });
    return outcome;
  }

  /** Takes the application's word on eligibility. Completes after the step, or at the end. */
  public CompletableFuture<?> setEligible(boolean eligible) {
    return changeEligibility(() -> eligibility.set(Eligibility.Reason.APPLICATION, !eligible));
  }

  /**
   * Makes the member ineligible for good. Completes after the step, and for a replica when it has
   * left its cluster.
   */
  CompletableFuture<?> beginClose() {
    work.calls().onCloseBegun();
    stretcher.onBusy(platform.nanoTime());
    return CompletableFuture.allOf(steering.leave(), changeEligibility(eligibility::close));
  }

  private CompletableFuture<?> changeEligibility(Runnable change) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    executor.executeAsync(
        () -> {
          change.run();
          executor.execute(() -> done.complete(null));
        });
    return CompletableFuture.anyOf(done, ended);
  }

  public boolean isEligible() {
    return ineligibility().isEmpty();
  }

  /** The reasons for which the member may not lead at present. */
  public Set<Eligibility.Reason> ineligibility() {
    return eligibility.reasons();
  }

  /** The configured close timeout, or with scheduled jobs at least 1.5 times their grace. */
  public Duration closeTimeout() {
    long leastNanos = work.hasScheduledJobs() ? machineSettings.longestGraceNanos() * 3 / 2 : 0;
    return Duration.ofNanos(
        Math.max(leastNanos, context.settings().handOver().closeTimeout().toNanos()));
  }

  /** Announces a warning, in order with the other events. {@link MemberLog} explains topics. */
  public void warn(String topic, String message) {
    executor.executeAsync(() -> lifecycle.warn(topic, message));
  }

  /** Ends the member without its machine, because a step does not end. */
  public void abandon() {
    end(Role.CLOSED, Optional.empty());
  }

  /** As {@link #abandon}, for a member that has failed. */
  public void abandonAsFailed(String reason) {
    end(Role.FAILED, Optional.of(reason));
  }

  /** Completes when the member has ended and processes no more inputs. */
  public CompletableFuture<Void> ended() {
    return ended;
  }

  /**
   * Completes when the member has ended and none of its tasks runs. Until then, or for {@link
   * #leaseLeft} at most, the caller must keep the member's port open: peers may take a refused
   * connect as proof that nothing acts as the leader here (design, section 6 rule 7, Proof of
   * death).
   */
  public CompletableFuture<Void> inactive() {
    return inactive;
  }

  /**
   * How long a task that ignores its interrupt may still rely on this member's latest lease. Until
   * the member has ended, a renewal can extend that time.
   */
  public Duration leaseLeft() {
    return Duration.ofNanos(view.leaseLeftNanos(machineSettings, platform.nanoTime()));
  }

  /** How much longer than its close timeout this member may keep its vote. */
  public Duration closeExtension() {
    return isReplica() ? longestFailover() : Duration.ZERO;
  }

  /** See {@link MachineSettings#longestFailoverNanos}. */
  public Duration longestFailover() {
    return Duration.ofNanos(machineSettings.longestFailoverNanos());
  }

  public TimesInForce times() {
    return stretcher.inForce();
  }

  // ---- from the transport

  void receive(PeerRequest request, Input.Caller caller, RequestHandler.Answer answer) {
    long receivedNanos = platform.nanoTime();
    executor.execute(
        () -> {
          if (hasEnded()) {
            answer.refuse(PendingRequests.ENDED);
          } else if (!steering.intercept(request, answer, this::status)) {
            process(requests.add(request, caller, answer, receivedNanos));
          }
        });
  }

  /** Answers an envelope whose sender is verified. It takes no step. */
  CompletableFuture<Envelope> exchange(Envelope request) {
    return hasEnded()
        ? CompletableFuture.failedFuture(new RequestRefusedException(PendingRequests.ENDED))
        : work.answer(request);
  }

  /** Notes whether the transport has evidence that a peer's process is gone. */
  void setGone(String peer, boolean gone) {
    if (gone) {
      // A dead peer is mostly restarted at once, and the lease must be longer before it returns.
      stretcher.onBusy(platform.nanoTime());
    }
    executor.execute(() -> peers.find(peer).ifPresent(found -> found.setGone(gone)));
  }

  // ---- steps

  private void process(Input input) {
    executor.checkInTask();
    try {
      if (broken) {
        failForMemory();
      }
      if (hasEnded() || machine.ignores(input)) {
        return;
      }
      // Safety: beats that were drained come first. A follower that got another input before them
      // could vote without knowing its promise, and a leader would find its lease expired.
      boolean beats = input instanceof Input.HeartbeatsAcked || input instanceof Input.LeaderHeard;
      if (beats) {
        step(input);
      }
      OptionalLong jump = suspensions.jump();
      if (jump.isPresent()) {
        stepAfterBeats(new Input.ClockJumped(jump.getAsLong()));
      }
      if (!(input instanceof Input.Started)) {
        stretcher.nextInput(platform.nanoTime()).ifPresent(this::stepAfterBeats);
      }
      if (machine.needsWallClock() && !(input instanceof Input.Started)) {
        stepAfterBeats(
            new Input.WallClockRead(steering.firstTermMillis(platform.wallTime().toEpochMilli())));
      }
      if (!beats) {
        stepAfterBeats(input);
      }
      timer.takePostponed().ifPresent(this::stepAfterBeats);
    } catch (Throwable failure) {
      // Whatever it was, the member fails and not the process (design, section 3 rule 9,
      // Invariants).
      broken = true;
      fail("internal error at input %s: %s".formatted(input, failure), failure);
    } finally {
      if (hasEnded()) {
        release();
      }
    }
  }

  /**
   * Gives the machine what beats have brought, then the input. Every input of a running member must
   * come this way (design, section 4 rule 16, Repetition).
   */
  private void stepAfterBeats(Input input) {
    Optional<Input> beats =
        replies.isRepeating() ? replies.drainBefore(input) : heartbeats.drainAcks();
    beats.ifPresent(this::step);
    // That step has armed the timer again, mostly for later, so a timer that has fired is outdated.
    if (beats.isEmpty() || !(input instanceof Input.TimerFired)) {
      step(input);
    }
  }

  private void step(Input input) {
    long now = platform.nanoTime();
    Lease before = view.current().lease();
    watch.onInput(input, now);
    List<Effect> effects = machine.step(input, now);
    if (effects.stream().anyMatch(GroupDriver::isExpiry)) {
      stretcher.onLeaseExpired(now);
    }
    stretcher.onStep(input, now);
    timer.onStep(machine.repetition().timerSlides(now));
    context.listener().onStep(input, now, effects);
    for (Effect effect : effects) {
      context.listener().onEffect(effect);
      switch (effect) {
        case Effect.Persist persist -> persist(persist.record());
        case Effect.Respond respond -> requests.respond(input, respond);
        case Effect.Call call -> client.call(call);
        case Effect.CallNonMember call -> client.callNonMember(call);
        case Effect.ArmTimer arm -> timer.arm(arm.atNanos());
        case Effect.Publish publish -> publish(publish.view());
        case Effect.StopRepeating ignored -> heartbeats.endAll();
        case Effect.Announce announce -> lifecycle.announce(announce, before, now);
        case Effect.EndTasks end -> work.reportEndOf(end.term());
        case Effect.ReplyRefused ignored -> {}
        case Effect.HandOverEnded ignored -> {}
        case Effect.MembersProgress ignored -> {}
      }
    }
    heartbeats.markRunning(now);
    // After all effects, so that a caller finds the view that belongs to its outcome.
    commands.completeBy(effects);
    context.listener().onStepEnded();
    steering.afterStep(input);
  }

  private static boolean isExpiry(Effect effect) {
    return effect instanceof Effect.Announce announce && announce.cause() == Cause.LEASE_ENDED;
  }

  private void publish(NodeView next) {
    peers.update(next);
    // A member that has ended will hear of no later leader, so it names none.
    lifecycle.publish(next.isEnded() ? endedView(next.role(), next.term(), next.cluster()) : next);
    if (view.isMarkedExpired()) {
      // The machine may hold a longer lease than readers see, and would lead without being active.
      submit(new Input.LeaseExpired(next.term()));
    }
    watch.onPublished(view.current());
    campaigns.onPublished(next);
    context.listener().onPublished(next);
  }

  private static NodeView endedView(Role role, long term, NodeView.Cluster cluster) {
    return new NodeView(role, term, Optional.empty(), Lease.NONE, cluster);
  }

  private void announce(ElectionEvent event) {
    lifecycle.announce(event);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback takes the failure.
  private void persist(VoteRecord record) {
    peers.update(record.configuration());
    long sinceNanos = platform.nanoTime();
    outputs
        .store()
        .apply(record)
        .whenComplete(
            (tookNanos, failure) -> {
              if (failure == null) {
                context.listener().onWriteEnded(true, tookNanos);

                executor.execute(this::onDurable);
              } else {
                context.listener().onWriteEnded(false, platform.nanoTime() - sinceNanos);
                onWriteFailed(failure);
              }
            });
  }

  private void onDurable() {
    process(new Input.RecordDurable());
    started.complete(null);
  }

  /** After any failure of the store the record may not be durable, so the member fails. */
  private void onWriteFailed(Throwable failure) {
    String reason =
        "the vote could not be saved (%s). Repair the storage, then restart the member"
            .formatted(failure.getMessage());
    context.log().warning("Saving the vote failed", failure);
    submit(new Input.Failed(reason));
  }

  // ---- time

  private final class TimerSteps implements TimerPolicy.Steps {

    @Override
    public void process(Input input) {
      GroupDriver.this.process(input);
    }

    @Override
    public void processBeats() {
      (replies.isRepeating() ? replies.drain() : heartbeats.drainAcks()).ifPresent(this::process);
    }

    @Override
    public void applyStretch() {
      GroupDriver.this.applyStretch();
    }

    @Override
    public boolean reportSuspension() {
      OptionalLong jump = suspensions.jump();
      jump.ifPresent(nanos -> process(new Input.ClockJumped(nanos)));
      return jump.isPresent();
    }
  }

  private void applyStretch() {
    stretcher.nextInput(platform.nanoTime()).ifPresent(this::process);
  }

  private void onPermitGranted() {
    timer.onPermitGranted();
  }

  /**
   * Runs once a second on the timer's thread, outside of the executor, until it returns false. With
   * a full heap no step may come, and the member must still fail and release what it holds.
   */
  private boolean tick() {
    if (hasEnded()) {
      executor.execute(this::release);
      return !released;
    }
    if (timer.lateNanos() > HeartbeatRepeater.STALL_LEASES * machineSettings.leaseNanos()) {
      broken |= platform.isHeapFull();
      executor.execute(timer::checkDeadline);
    }
    if (broken) {
      failForMemory();
    } else {
      if (stretcher.isOutdated(platform.nanoTime())) {
        executor.execute(this::applyStretch);
      }
      context.listener().onTick();
    }
    return true;
  }

  // ---- failure and end

  private boolean hasEnded() {
    return view.current().isEnded();
  }

  private void fail(String reason, Throwable cause) {
    context.log().warning("Internal error; please report it", cause);
    try {
      step(new Input.Failed(reason));
    } catch (Throwable again) {
      context
          .log()
          .warning("Internal error while stopping the failed member; please report it", again);
    }
    end(Role.FAILED, Optional.of(reason));
  }

  private void failForMemory() {
    end(
        Role.FAILED,
        Optional.of("the heap is full. Give the process more memory (-Xmx), and restart it"));
  }

  /** Ends the member without a step, from any thread. Readers see it at once; the rest follows. */
  private void end(Role role, Optional<String> failure) {
    NodeView last = view.current();
    view.publish(
        endedView(
            role, last.term(), new NodeView.Cluster(last.cluster().configuration(), failure)));
    executor.executeAsync(this::release);
    checkInactive();
  }

  private void checkInactive() {
    if (hasEnded() && !work.isAnyRunning()) {
      inactive.complete(null);
    }
  }

  /** Announces the end, and ends everything that waits or runs. */
  private void release() {
    if (released) {
      return;
    }
    NodeView last = view.current();
    announce(new ElectionEvent.Stopped(last.term(), last.cluster().failure()));
    timer.cancel();
    stretcher.onEnded();
    ended.complete(null);
    requests.refuseAll();
    replies.end();
    client.close();
    checkInactive();
    outputs.onEnd().run();
    // Last, so that the next tick tries again if a lack of memory has ended this method early.
    released = true;
  }
}
