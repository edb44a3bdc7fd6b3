/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNull;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionHealth;
import io.github.election4j.ElectionListener;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Leader;
import io.github.election4j.LeadershipTask;
import io.github.election4j.Member;
import io.github.election4j.MembershipRules;
import io.github.election4j.NotLeaderException;
import io.github.election4j.PeerStatus;
import io.github.election4j.Registration;
import io.github.election4j.Role;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Effect.HandOverEnded;
import io.github.election4j.core.machine.Effect.MembersProgress;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A running member, as its program and its operators use it. */
final class DefaultElection implements Election {

  /** The part of the close timeout for the hand-over; the rest is for the transport and threads. */
  private static final double HAND_OVER_PART = 0.75;

  /** After this part of the close timeout the member ends without its machine. */
  private static final double MACHINE_PART = 0.85;

  private static final Duration LOG_PATIENCE = Duration.ofMillis(100);

  final GroupDriver driver;
  private final Duration closeTimeout;
  private final Function<String, Optional<String>> addressFault;

  /** One change of the members at a time, so that each caller learns what became of its own. */
  private final ReentrantLock changing = new ReentrantLock();

  /** By when the member must have ended; set when its end begins. */
  private final CompletableFuture<Deadline> closing = new CompletableFuture<>();

  private final CountDownLatch closed = new CountDownLatch(1);

  /** Runs when the process is asked to end. */
  volatile Optional<Thread> hook = Optional.empty();

  /** Takes how the transport judges an address. */
  DefaultElection(GroupDriver driver, Function<String, Optional<String>> addressFault) {
    this.driver = driver;
    this.addressFault = addressFault;
    closeTimeout = driver.settings.handOver().closeTimeout();
  }

  // ---- what it is

  @Override
  public boolean isLeader() {
    return view().isActive(System.nanoTime());
  }

  @Override
  public Optional<Leader> leader() {
    return view().leader();
  }

  @Override
  public ElectionStatus status() {
    NodeView view = view();
    long now = System.nanoTime();
    List<PeerStatus> peers = driver.health.peers(view);
    return new ElectionStatus(
        driver.self,
        driver.settings.group(),
        view.role(),
        view.term(),
        view.leader(),
        view.isActive(now),
        Duration.ofNanos(PublishedView.remainingNanos(view, now)),
        driver.views.margin.smallest(),
        view.cluster().configuration().id(),
        Configurations.of(view.cluster().configuration()),
        peers,
        driver.health.missingVoters(view, peers),
        driver.health.trouble(view),
        driver.counters(),
        view.cluster().failure());
  }

  @Override
  public ElectionHealth health() {
    return driver.health.health(view());
  }

  @Override
  public Leader awaitLeader(Duration timeout) throws InterruptedException, TimeoutException {
    return driver
        .views
        .await(
            view -> view.leader().isPresent() || PublishedView.isEnded(view),
            Deadline.in(requireNonNull(timeout, "timeout")))
        .orElseThrow(
            () ->
                new TimeoutException(
                    "no leader was known within %d ms: %s"
                        .formatted(
                            timeout.isNegative() ? 0 : timeout.toMillis(),
                            driver.health.describe(view()))))
        .leader()
        .orElseThrow(driver::ended);
  }

  private NodeView view() {
    return driver.views.current();
  }

  // ---- tasks and listeners

  @Override
  public Registration whileLeader(LeadershipTask task) {
    return open().tasks.add(requireNonNull(task, "task"), false);
  }

  @Override
  public Registration whileLeaderOnce(LeadershipTask task) {
    return open().tasks.add(requireNonNull(task, "task"), true);
  }

  @Override
  public Registration addListener(ElectionListener listener) {
    return open().subscribers.add(requireNonNull(listener, "listener"));
  }

  private GroupDriver open() {
    NodeView unused = driver.openView();
    return driver;
  }

  // ---- hand-over

  @Override
  public void reset() {
    open().submitAndWait(new Input.ResetAsked());
  }

  @Override
  public Leader resign(Duration timeout) throws InterruptedException, TimeoutException {
    return handOver(Optional.empty(), Deadline.in(requireNonNull(timeout, "timeout")));
  }

  @Override
  public Leader transferTo(String successor, Duration timeout)
      throws InterruptedException, TimeoutException {
    return handOver(
        Optional.of(requireNonNull(successor, "successor")),
        Deadline.in(requireNonNull(timeout, "timeout")));
  }

  /**
   * Waits until a later term has a leader: this member itself, if no other can lead. A hand-over
   * waits for the tasks, so a task waits only until its leadership has ended.
   */
  private Leader handOver(Optional<String> successor, Deadline deadline)
      throws InterruptedException, TimeoutException {
    NodeView before = requireLeader();
    long term = before.term();
    if (successor.equals(Optional.of(driver.self))) {
      // A caller that repeats a transfer whose answer was lost finds it done.
      return before.leader().orElseThrow(driver::ended);
    }
    boolean inTask = driver.tasks.isCurrentThreadOne();
    CompletableFuture<HandOverEnded> answer =
        driver.ask(HandOverEnded.class, () -> new Input.ResignAsked(successor));
    var unusedWakeUp = answer.thenRun(driver.views::wakeAll);
    // It looks again, because the view that belongs to the answer is there before the answer.
    BooleanSupplier leadsOn =
        () -> answer.isDone() && view().role() == Role.LEADER && view().term() == term;
    Predicate<NodeView> isOver =
        inTask
            ? view -> !PublishedView.isTenure(view, term)
            : view -> PublishedView.isEnded(view) || (answer.isDone() && isLedAfter(view, term));
    NodeView now;
    try {
      now =
          driver
              .views
              .await(view -> leadsOn.getAsBoolean() || isOver.test(view), deadline)
              .orElseThrow(
                  () ->
                      new TimeoutException(
                          "no new leader is known; expected one by now; look again later"
                              + (answer.isDone() ? ": " + answer.join().detail() : "")));
    } catch (InterruptedException interrupted) {
      if (!inTask || PublishedView.isTenure(view(), term)) {
        throw interrupted;
      }
      // The hand-over's own interrupt of the task, which is for what the task does next.
      Thread.currentThread().interrupt();
      now = view();
    }
    if (leadsOn.getAsBoolean()) {
      throw new ElectionException(answer.join().detail());
    }
    Leader next = (inTask ? before : now).leader().orElseThrow(driver::ended);
    if (!inTask && successor.isPresent() && !successor.get().equals(next.id())) {
      throw new ElectionException(
          "leader of term %d is '%s'; expected '%s': %s"
              .formatted(next.term(), next.id(), successor.get(), answer.join().detail()));
    }
    return next;
  }

  private static boolean isLedAfter(NodeView view, long term) {
    return view.leader().filter(leader -> leader.term() > term).isPresent();
  }

  private NodeView requireLeader() {
    NodeView view = driver.openView();
    if (view.role() == Role.LEADER) {
      return view;
    }
    String leader =
        view.leader()
            .map(
                known ->
                    "ask the leader, '%s' at %s (term %d)"
                        .formatted(known.id(), known.address(), known.term()))
            .orElse("no leader is known at the moment; try again later");
    throw new NotLeaderException(
        "member '%s' does not lead; its role is %s: %s".formatted(driver.self, view.role(), leader),
        view.leader());
  }

  // ---- members

  @Override
  public Registration syncMembers(Supplier<List<Member>> members, Duration every) {
    requireNonNull(members, "members");
    if (!requireNonNull(every, "every").isPositive()) {
      throw new IllegalArgumentException("every is %s; expected a positive time".formatted(every));
    }
    return Discovery.keep(open(), this, members, every);
  }

  @Override
  public List<Member> updateMembers(List<Member> members, Duration timeout)
      throws InterruptedException, TimeoutException {
    return updateMembers(
        requireNonNull(members, "members"),
        ConfigurationId.NONE,
        requireNonNull(timeout, "timeout"));
  }

  List<Member> updateMembers(List<Member> wanted, ConfigurationId basedOn, Duration timeout)
      throws InterruptedException, TimeoutException {
    Deadline deadline = Deadline.in(timeout);
    long term = requireLeader().term();
    checkMembers(wanted);
    if (!changing.tryLock(Math.max(0, deadline.remainingNanos()), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException(
          "another change of the members is under way; expected none; try again when it has ended; "
              + inForce());
    }
    try {
      MembersProgress progress =
          driver.await(
              driver.ask(
                  MembersProgress.class,
                  () -> {
                    requireInForce(basedOn);
                    return new Input.MembersProposed(List.copyOf(wanted));
                  }),
              deadline);
      NodeView now = driver.openView();
      return switch (progress.outcome()) {
        case DONE, STEP_CONFIRMED -> Configurations.of(view().cluster().configuration());
        case LEFT_TO_SUCCESSOR -> awaitInForce(wanted, term, progress, deadline);
        case REFUSED -> throw new ElectionException(progress.detail());
        case NOT_LEADER -> throw lost(progress, now);
      };
    } catch (TimeoutException late) {
      TimeoutException told = new TimeoutException(notFinished());
      told.initCause(late);
      throw told;
    } catch (InterruptedException cancelled) {
      InterruptedException told = new InterruptedException(notFinished());
      told.initCause(cancelled);
      throw told;
    } finally {
      changing.unlock();
    }
  }

  private void checkMembers(List<Member> wanted) {
    // One voter is a quorum here: the machine knows the quorum that is asked for.
    List<Fault> faults = MembershipRules.faults(wanted, 1, addressFault);
    if (!faults.isEmpty()) {
      throw new ElectionException(
          faults.stream().map(Fault::toString).collect(Collectors.joining("; ")));
    }
  }

  static final class OutdatedException extends ElectionException {

    private static final long serialVersionUID = 1L;

    private OutdatedException(String message) {
      super(message);
    }
  }

  private void requireInForce(ConfigurationId basedOn) {
    if (!basedOn.equals(ConfigurationId.NONE)
        && !basedOn.equals(view().cluster().configuration().id())) {
      throw new OutdatedException(
          "the change was made from configuration %s, and nothing was changed: %s; look again"
              .formatted(basedOn, inForce()));
    }
  }

  /** A leader that removes itself is removed last, and hears of it as an observer. */
  private List<Member> awaitInForce(
      List<Member> wanted, long term, MembersProgress progress, Deadline deadline)
      throws InterruptedException, TimeoutException {
    Predicate<NodeView> inForce =
        view ->
            Set.copyOf(wanted)
                .equals(Set.copyOf(Configurations.of(view.cluster().configuration())));
    NodeView last =
        driver
            .views
            .await(
                view ->
                    PublishedView.isEnded(view)
                        || inForce.test(view)
                        || isAbandoned(progress.successor(), term, view),
                deadline)
            .orElseThrow(() -> new TimeoutException(progress.detail()));
    if (PublishedView.isEnded(last)) {
      throw driver.ended();
    }
    if (!inForce.test(last)) {
      throw lost(progress, last);
    }
    return Configurations.of(last.cluster().configuration());
  }

  /**
   * Whether a change that the leader of a term has left to its successor stays unfinished. The
   * successor campaigns in the next term at once, so any other leader means that it did not win.
   */
  static boolean isAbandoned(Optional<String> successor, long term, NodeView view) {
    return view.leader()
        .filter(leader -> leader.term() > term)
        .filter(
            leader -> leader.term() > term + 1 || !successor.map(leader.id()::equals).orElse(true))
        .isPresent();
  }

  private NotLeaderException lost(MembersProgress progress, NodeView now) {
    return new NotLeaderException(
        progress.detail() + "; members: " + describeMembers(), now.leader());
  }

  private String notFinished() {
    return "the change of the members is not finished; "
        + inForce()
        + ", and the leader goes on with it; nothing was undone, and the same can be asked again";
  }

  String inForce() {
    return "configuration %s is in force here: %s"
        .formatted(view().cluster().configuration().id(), describeMembers());
  }

  private String describeMembers() {
    return view().cluster().configuration().members().stream()
        .map(ConfigurationMember::describe)
        .collect(Collectors.joining(", "));
  }

  // ---- the end, which runs once, on a thread of its own, also if callers are interrupted

  /** Ends the member when the process is asked to end. Called before the program has it. */
  void closeOnShutdown() {
    Thread closer =
        Thread.ofPlatform().name("election-" + driver.self + "-shutdown").unstarted(this::close);
    try {
      Runtime.getRuntime().addShutdownHook(closer);
    } catch (IllegalStateException processIsEnding) {
      throw new ElectionException(
          "member '%s' cannot start: the process is ending".formatted(driver.self),
          processIsEnding);
    }
    hook = Optional.of(closer);
  }

  /** Waits for the end, unless the end itself waits for the calling thread. */
  @Override
  public void close() {
    beginClose();
    driver.threads.excuseCurrent();
    // The hand-over waits for the tasks, so a task cannot wait here.
    if (!driver.tasks.isCurrentThreadOne()) {
      awaitEnd(closing.join());
    }
  }

  @Override
  public void beginClose() {
    Deadline deadline = Deadline.in(closeTimeout);
    if (closing.complete(deadline)) {
      driver.threads.host.close(() -> end(deadline), view().role() == Role.LEADER);
    }
  }

  private void awaitEnd(Deadline deadline) {
    boolean interrupted = false;
    boolean inTime;
    while (true) {
      try {
        long remaining = Math.max(0, deadline.remainingNanos());
        inTime = closed.await(remaining, TimeUnit.NANOSECONDS);
        break;
      } catch (InterruptedException later) {
        interrupted = true;
      }
    }
    if (!inTime && !PublishedView.isEnded(driver.views.current())) {
      // On a busy machine the closing thread may not have run. A closed member must not lead.
      driver.abandon();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void end(Deadline deadline) {
    Deadline handOver = part(HAND_OVER_PART);
    Deadline machine = part(MACHINE_PART);
    try {
      handOver(handOver);
      if (!driver.close(machine)) {
        driver.log.warning(
            "closed although a step did not end: a fault of the transport; what it was about to"
                + " do may be done or not, either is safe");
        driver.abandon();
      }
      driver.awaitInactive();
      driver.transport.close();
      driver.subscribers.close();
      awaitThreads(deadline);
    } catch (InterruptedException nobodyDoesThat) {
      driver.log.warning("the end of the member was interrupted", nobodyDoesThat);
    } catch (RuntimeException | Error fault) {
      driver.log.warning("a fault at the end of the member", fault);
      driver.abandon();
    } finally {
      boolean unused = MemberLog.flush(LOG_PATIENCE);
      // Last, since a process that ends meanwhile waits for its hooks only.
      hook.ifPresent(DefaultElection::remove);
      closed.countDown();
    }
  }

  private static void remove(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException processIsEnding) {
      // The hook runs already, or will find the member closed.
      return;
    }
  }

  /** All threads were told to end; one that goes on most likely runs code of the user. */
  private void awaitThreads(Deadline deadline) throws InterruptedException {
    List<ElectionThreads.Running> left = driver.threads.awaitEnd(deadline);
    if (!left.isEmpty()) {
      driver.log.warning(
          "closed, but left behind after %d ms: %s; listeners, observers and tasks should return sooner, or the close timeout be longer; where the store is left, see to the disk"
              .formatted(
                  closeTimeout.toMillis(),
                  left.stream().map(ElectionThreads.Running::name).toList()));
      // Not those of the runtime: an interrupt would close the file of the store.
      left.stream()
          .flatMap(running -> running.thread().stream())
          .filter(Thread::isVirtual)
          .forEach(Thread::interrupt);
    }
  }

  private Deadline part(double part) {
    return Deadline.in(Duration.ofNanos((long) (closeTimeout.toNanos() * part)));
  }

  private void handOver(Deadline deadline) throws InterruptedException {
    if (driver.views.current().role() != Role.LEADER) {
      return;
    }
    try {
      var ended =
          driver.await(
              driver.ask(HandOverEnded.class, () -> new Input.ResignAsked(Optional.empty())),
              deadline);
      driver.log.debug(() -> "%s: %s".formatted(ended.outcome(), ended));
    } catch (IllegalStateException meanwhile) {
      driver.log.debug(meanwhile::getMessage);
    } catch (TimeoutException late) {
      driver.log.warning(
          "closed without handing over: that took too long; the others elect a leader when the"
              + " lease has run out");
    }
  }
}
