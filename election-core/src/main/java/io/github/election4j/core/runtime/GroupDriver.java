/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.ElectionCounters;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Role;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Effect.HandOverEnded;
import io.github.election4j.core.machine.Effect.MembersOutcome;
import io.github.election4j.core.machine.Effect.MembersProgress;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.store.NonBlockingVoteStore;
import io.github.election4j.spi.ElectionPlan.UserCode;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.VoteRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * One election of this process: runs its machine, one step at a time, and begins the effects of
 * each step in their order. None of them blocks, so that no step ever waits: not for the disk, the
 * log, a listener, a task or a peer.
 */
final class GroupDriver {

  /** In leases: an election that should have looked at the clock so long ago stands still. */
  static final int STALL_LEASES = 5;

  /**
   * In longest election timeouts: the silence of a peer or leader that is worth a warning. Several
   * elections, or the restart of a process, fit into it.
   */
  private static final int LONG_SILENCE = 10;

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  final ElectionMachine machine;
  final ElectionSettings settings;
  final String self;
  private final Duration lease;
  final Clock clocks;
  final MemberLog log;
  private final Clock.SuspensionWatch suspensions;
  final ElectionThreads threads;
  final SerialExecutor executor;
  private final ElectionTimer timer;
  private final NonBlockingVoteStore store;
  final NonBlockingTransport transport;
  final LatencyWarnings latency;
  final PeerClient peers;
  private final PendingRequests responses;
  final PublishedView views;
  final TaskTracker tasks;
  final EventDispatcher subscribers;
  final Metrics metrics;
  final HealthCheck health;

  /** A member that cannot save its first record has not been started. */
  private final CompletableFuture<Void> firstWrite = new CompletableFuture<>();

  /** When the write under way began; empty if there is none. */
  private volatile OptionalLong writingSince = OptionalLong.empty();

  /** Set when a step has broken off: what it was to bring about may be missing. */
  private volatile boolean faulty;

  /** Done when the election has ended, and answers nothing more. */
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  // Used within steps alone.

  /** Questions to the machine that an effect will answer. */
  private final List<Question<?>> questions = new ArrayList<>();

  /** The moment of the machine's timer, and whether repeated heartbeats postpone it. */
  private long timerNanos;

  private boolean movesWithBeats;

  /** Whether the machine was not told of its timer, because its questions were pending. */
  private boolean postponed;

  /** Read by the look, too. */
  private volatile boolean released;

  private record Question<T extends Effect>(Class<T> kind, CompletableFuture<T> answer) {

    boolean isAnsweredBy(Effect effect) {
      return kind.isInstance(effect) && answer.complete(kind.cast(effect));
    }
  }

  /**
   * A member that has not started. It uses the host until its last thread has ended, and closes the
   * store at its end.
   */
  GroupDriver(
      Host host,
      ElectionMachine machine,
      NonBlockingVoteStore store,
      Transport transport,
      ElectionSettings settings,
      UserCode users,
      Clock clocks) {
    this.machine = machine;
    this.settings = settings;
    self = machine.sender().id();
    lease = Duration.ofNanos(MachineSettings.of(settings).leaseNanos());
    this.clocks = clocks;
    // A shorter suspension ends within the lease.
    suspensions = new Clock.SuspensionWatch(clocks, lease.toNanos() / 2);
    latency = new LatencyWarnings(settings, System::nanoTime, this::warn);
    views = new PublishedView(machine.view());
    log = new MemberLog(settings.group(), self, () -> views.current().term());
    threads = new ElectionThreads(host, log, users.threads());
    executor = new SerialExecutor(host, log);
    this.store = store;
    this.transport =
        transport instanceof NonBlockingTransport direct
            ? direct
            : new BlockingTransport(transport, threads, settings.timing().heartbeatInterval());
    subscribers = new EventDispatcher(threads);
    tasks =
        new TaskTracker(
            threads, executor, settings.handOver().taskGrace(), this::submit, this::announce);
    Duration heartbeatInterval = settings.timing().heartbeatInterval();
    metrics = new Metrics(views, tasks, subscribers, log, heartbeatInterval, latency, clocks);
    long longSilenceNanos = LONG_SILENCE * settings.timing().maxElectionTimeout().toNanos();
    peers = new PeerClient(this, longSilenceNanos);
    responses = new PendingRequests(this);
    health = new HealthCheck(this, longSilenceNanos);
    timer =
        new ElectionTimer(
            host,
            executor,
            clocks,
            heartbeatInterval.toNanos(),
            this::lookForNews,
            this::onTimer,
            latency::onTimerLate);
    users.listeners().forEach(listener -> subscribers.add(listener));
  }

  // ---- inputs

  /**
   * Takes the first step. Returns when the first write has ended, or is late: a disk that hangs
   * causes a warning.
   */
  void start() {
    peers.learn(machine.view().cluster().configuration());
    threads.host.addLook(this::tick);
    submitAndWait(new Input.Started());
    if (writingSince.isPresent()) {
      threads.host.after(
          settings.timing().minElectionTimeout().toNanos(), () -> firstWrite.complete(null));
      awaitStep(firstWrite);
    }
  }

  /** Takes an input; returns at once. Not for threads of the user. */
  void submit(Input input) {
    executor.execute(() -> process(input));
  }

  /** Takes an input from any thread, and returns when the step is done. */
  void submitAndWait(Input input) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    executor.executeAsync(
        () -> {
          process(input);
          done.complete(null);
        });
    awaitStep(done);
  }

  /** Waits until a step is done, or the election has ended. An interrupt is kept for later. */
  private void awaitStep(CompletableFuture<Void> step) {
    Object unused = CompletableFuture.anyOf(step, end).join();
  }

  /**
   * Asks the machine something that an effect of this kind answers, the same for all questions. The
   * input is made within the step, and not given to the machine if that throws.
   */
  <T extends Effect> CompletableFuture<T> ask(Class<T> kind, Supplier<Input> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    executor.executeAsync(
        () -> {
          try {
            Input asked = question.get();
            questions.add(new Question<>(kind, answer));
            process(asked);
          } catch (RuntimeException refused) {
            answer.completeExceptionally(refused);
          }
        });
    return answer;
  }

  /** Waits for an answer; throws if the election ends before it. */
  <T> T await(CompletableFuture<T> answer, Deadline deadline)
      throws InterruptedException, TimeoutException {
    try {
      Object unused =
          CompletableFuture.anyOf(answer, end)
              .get(Math.max(0, deadline.remainingNanos()), TimeUnit.NANOSECONDS);
    } catch (ExecutionException refused) {
      throw refused.getCause() instanceof RuntimeException reason
          ? reason
          : new IllegalStateException(refused);
    }
    if (!answer.isDone()) {
      throw ended();
    }
    return answer.join();
  }

  /** Ends the member; false if it has not ended by the deadline. */
  boolean close(Deadline deadline) throws InterruptedException {
    executor.executeAsync(() -> process(new Input.CloseAsked()));
    return views.await(PublishedView::isEnded, deadline).isPresent();
  }

  /** Takes a request of a peer, and returns at once. For threads of the transport. */
  void receive(PeerRequest request, Input.Caller caller, RequestHandler.Answer answer) {
    long cameNanos = System.nanoTime();
    executor.execute(() -> responses.take(request, caller, answer, cameNanos));
  }

  // ---- time

  /**
   * Once a second, until it returns false. With a full heap no step may come, and the view would
   * stay as it was.
   */
  private boolean tick() {
    if (hasEnded()) {
      executor.execute(this::release);
      return !released;
    }
    if (timer.lateNanos() > STALL_LEASES * lease.toNanos()) {
      faulty |= Host.heapIsFull();
      executor.execute(timer::checkDeadline);
    }
    if (faulty) {
      failForMemory();
      return true;
    }
    health.look();
    OptionalLong since = writingSince;
    if (since.isPresent()) {
      latency.onWritePending(System.nanoTime() - since.getAsLong());
    }
    return true;
  }

  /**
   * The leader may have been heard again, or peers may have answered this one. Mostly that merely
   * postpones what the timer is for, and the machine need not know.
   */
  private void lookForNews() {
    boolean follows = responses.areRepeated();
    if (follows ? responses.aheadNanos() == 0 : !peers.beats.haveNews()) {
      return;
    }
    OptionalLong jump = suspensions.jump();
    if (jump.isPresent()) {
      process(new Input.ClockJumped(jump.getAsLong()));
    } else if (movesWithBeats && follows) {
      timer.set(timerNanos + responses.aheadNanos());
    } else if (movesWithBeats && peers.needNoHeartbeat()) {
      timer.set(onBeat(views.current().lease().untilNanos()));
    } else {
      process(new Input.TimerFired());
    }
  }

  /** The timer is due. It is postponed while pre-votes wait for their turn or their replies. */
  void onTimer() {
    postponed = peers.areQuestionsPending();
    if (!postponed) {
      process(new Input.TimerFired());
    } else if (!peers.areQuestionsWaiting()) {
      awaitAnswers();
    }
  }

  /** A postponed timer waits so long for answers. It needs no alarm before the questions leave. */
  void awaitAnswers() {
    if (postponed && !released) {
      timer.set(clocks.nanoTime() + settings.timing().minElectionTimeout().toNanos());
    }
  }

  // ---- steps

  void process(Input input) {
    try {
      if (faulty) {
        failForMemory();
      }
      if (hasEnded() || machine.ignores(input)) {
        return;
      }
      OptionalLong jump = suspensions.jump();
      if (jump.isPresent()) {
        stepAfterBeats(new Input.ClockJumped(jump.getAsLong()));
      }
      stepAfterBeats(input);
      if (postponed && !peers.areQuestionsPending()) {
        postponed = false;
        stepAfterBeats(new Input.TimerFired());
      }
    } catch (Throwable fault) {
      // Whatever it was: the member fails, not the process (design, section 3 rule 9).
      faulty = true;
      fail("fault in the runtime at input %s: %s".formatted(input, fault), fault);
    } finally {
      if (hasEnded()) {
        release();
      }
    }
  }

  /**
   * Gives the machine what beats have brought, then the input. Every input of a running member must
   * come this way: it ends a repeated reply that the input may change, and a follower that skipped
   * it could vote without knowing its latest promise (design, section 4 rule 16).
   */
  private void stepAfterBeats(Input input) {
    boolean hasNews = responses.areRepeated() ? hasHeard(input) : hasAnswers();
    // The news has armed the timer again, mostly for later.
    if (!hasNews || !(input instanceof Input.TimerFired)) {
      step(input, clocks.nanoTime());
    }
  }

  boolean hasEnded() {
    return PublishedView.isEnded(views.current());
  }

  private void step(Input input, long now) {
    Lease before = views.current().lease();
    List<Effect> effects = machine.step(input, now);
    movesWithBeats = machine.movesWithBeats(now);
    if (input instanceof Input.RecordDurable) {
      peers.beats.endIfMembersChange(effects);
    }
    for (Effect effect : effects) {
      if (effect instanceof Effect.Announce announce) {
        metrics.announce(announce, before, now);
      } else {
        begin(effect);
      }
    }
    // Only now, so that callers find the view that belongs to the answer.
    for (Effect effect : effects) {
      if (effect instanceof HandOverEnded
          || (effect instanceof MembersProgress progress
              && progress.outcome() != MembersOutcome.STEP_CONFIRMED)) {
        questions.removeIf(question -> question.isAnsweredBy(effect));
      }
    }
  }

  private void begin(Effect effect) {
    switch (effect) {
      case Effect.Persist persist -> persist(persist.record());
      case Effect.Respond respond -> responses.give(respond, writingSince.isPresent());
      case Effect.Call call -> peers.call(call);
      case Effect.ArmTimer next -> {
        timerNanos = next.atNanos();
        timer.set(onBeat(next.atNanos()));
      }
      case Effect.Publish publish -> publish(publish.view());
      case Effect.Announce announce -> announce(announce.event());
      case Effect.EndTasks end -> {
        metrics.handOverBegun(end.term());
        tasks.reportEnd(end.term());
      }
      case Effect.ReplyRefused refused -> metrics.refusedReply(refused.refusal());
      case HandOverEnded ended -> metrics.handOverEnded(ended);
      case MembersProgress ignored -> {}
    }
  }

  /** Tells the machine that the leader's heartbeat was repeated. */
  private boolean hasHeard(Input input) {
    OptionalLong heard = responses.newsBefore(input);
    if (heard.isPresent()) {
      step(new Input.LeaderHeard(), heard.getAsLong());
    }
    return heard.isPresent();
  }

  /** Tells the machine of the answers that have renewed its lease. */
  private boolean hasAnswers() {
    Optional<Input.HeartbeatsAcked> answers = peers.beats.news();
    answers.ifPresent(again -> step(again, clocks.nanoTime()));
    return answers.isPresent();
  }

  private long onBeat(long atNanos) {
    return views.current().lease().held()
        ? ElectionTimer.alignToBeat(atNanos, settings.timing().heartbeatInterval().toNanos())
        : atNanos;
  }

  private void publish(NodeView view) {
    peers.learn(view.cluster().configuration());
    metrics.publish(PublishedView.isEnded(view) ? withoutLeader(view) : view);
    peers.shown(view);
    health.noted(view);
  }

  /** A member that has ended hears of no later leader, so it names none. */
  private static NodeView withoutLeader(NodeView view) {
    return new NodeView(view.role(), view.term(), Optional.empty(), Lease.NONE, view.cluster());
  }

  // ---- events

  /** Tells an event that happens now, and not in the machine; within steps. */
  private void announce(ElectionEvent event) {
    metrics.announce(Instant.now(), event, Cause.NONE);
  }

  /** Warns operators; for any thread. */
  void warn(String message) {
    executor.executeAsync(
        () -> announce(new ElectionEvent.Warning(views.current().term(), message)));
  }

  // ---- the disk, a peer that answers

  private void persist(VoteRecord record) {
    metrics.writeBegun();
    peers.learn(record.configuration());
    long since = System.nanoTime();
    writingSince = OptionalLong.of(since);
    Runnable ended = threads.begin("store");
    var unused =
        store
            .saveLater(record)
            .whenComplete(
                (tookNanos, failure) -> {
                  if (failure == null) {
                    metrics.writeEnded(true, tookNanos);
                    executor.execute(() -> saved(tookNanos));
                  } else {
                    metrics.writeEnded(false, System.nanoTime() - since);
                    notSaved(failure);
                  }
                  ended.run();
                });
  }

  /** Any failure of the store means that the record may not be durable. */
  private void notSaved(Throwable failure) {
    String reason =
        "the vote could not be made durable (%s): this member takes no part until the storage is repaired and the member is started again"
            .formatted(failure.getMessage());
    log.warning(reason, failure);
    submit(new Input.Failed(reason));
  }

  private void saved(long tookNanos) {
    writingSince = OptionalLong.empty();
    process(new Input.RecordDurable());
    latency.onWriteEnded(tookNanos);
    firstWrite.complete(null);
  }

  // ---- failure and end

  private void fail(String reason, Throwable cause) {
    log.warning(reason, cause);
    try {
      step(new Input.Failed(reason), clocks.nanoTime());
    } catch (Throwable again) {
      log.warning("the machine failed, too", again);
    }
    end(Role.FAILED, Optional.of(reason));
  }

  /** Without a step, since none may come. */
  void failForMemory() {
    end(
        Role.FAILED,
        Optional.of(
            "the heap is full, and a step broke off or did not come; let the process have more"
                + " memory (-Xmx), and start it again"));
  }

  /** Ends the member although a step that is under way does not end. */
  void abandon() {
    end(Role.CLOSED, Optional.empty());
  }

  /**
   * Ends the member without its machine, unless it has ended. For any thread: the end is visible at
   * once, and the rest follows.
   */
  private void end(Role role, Optional<String> failure) {
    NodeView last = views.current();
    NodeView.Cluster cluster = new NodeView.Cluster(last.cluster().configuration(), failure);
    boolean unused =
        views.publish(new NodeView(role, last.term(), Optional.empty(), Lease.NONE, cluster));
    executor.executeAsync(this::release);
  }

  /** Tells the end, and ends what waits or runs. */
  private void release() {
    if (released) {
      return;
    }
    NodeView last = views.current();
    announce(new ElectionEvent.Stopped(last.term(), last.cluster().failure()));
    timer.cancel();
    end.complete(null);
    responses.close();
    peers.close();
    Runnable closed = threads.begin("store");
    var unused = store.closeLater().whenComplete((done, failure) -> closed.run());
    // Last, so that the next look tries again if this breaks off without memory.
    released = true;
    threads.end();
  }

  /**
   * Returns when the last tasks of a given-up leadership have ended, or its lease must be over.
   * Until then the member keeps its port, because others may take a process for dead if its port
   * refuses them (design, section 6 rule 7).
   */
  void awaitInactive() {
    Deadline over = Deadline.in(lease);
    while ((views.current().isActive(System.nanoTime()) || tasks.areRunning())
        && over.remainingNanos() > 0) {
      LockSupport.parkNanos(this, PAUSE_NANOS);
    }
  }

  /** The newest view; throws if the member has ended. */
  NodeView openView() {
    NodeView view = views.current();
    if (PublishedView.isEnded(view)) {
      throw ended();
    }
    return view;
  }

  /** Says why calls fail after the end. */
  IllegalStateException ended() {
    return new IllegalStateException(
        views
            .current()
            .cluster()
            .failure()
            .map(reason -> "member '%s' has failed: %s".formatted(self, reason))
            .orElse("member '%s' is closed".formatted(self)));
  }

  ElectionCounters counters() {
    return metrics.counters(peers.counters(), latency.writes(), subscribers.counters());
  }
}
