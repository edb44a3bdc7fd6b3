/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation;

import io.github.election4j.ElectionCounters;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.Registration;
import io.github.election4j.core.driver.CloseSequence;
import io.github.election4j.core.driver.Eligibility;
import io.github.election4j.core.driver.GroupDriver;
import io.github.election4j.core.driver.Outputs;
import io.github.election4j.core.driver.PeerHandler;
import io.github.election4j.core.driver.PublishedView;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.monitor.LeaseMargin;
import io.github.election4j.core.monitor.Monitor;
import io.github.election4j.core.platform.Deadline;
import io.github.election4j.core.replicas.Listing;
import io.github.election4j.core.replicas.ReplicaPolicy;
import io.github.election4j.core.runtime.ReplicaDriver;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.wire.RequestHeader;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One start of one member: the real machine, driver, monitor, transport and close. It wires and
 * starts them in the order of the core's runtime, which cannot run here because it blocks.
 */
final class SimulatedMember {

  private final RunContext run;
  private final ProcessParts parts;
  private final ElectionSettings settings;
  private final LeaseMargin margin = new LeaseMargin();
  private final MemberChecker checker;
  private final PublishedView view;
  private final NonBlockingTransport transport;
  private final MemberLog log;
  private final GroupDriver driver;
  private final Monitor monitor;
  private final PeerHandler peers;

  private Optional<ReplicaDriver> replica = Optional.empty();

  private boolean serving;
  private boolean closing;

  SimulatedMember(
      RunContext run,
      ProcessParts parts,
      GroupRecord group,
      ElectionMachine machine,
      Consumer<ElectionEvent> events)
      throws IOException {
    this.run = run;
    this.parts = parts;
    settings = group.settings();
    Member self = machine.self();
    checker = new MemberChecker(run, group, parts.process(), parts.host(), self.id(), machine);
    view = new PublishedView(machine.view(), parts.core(), this::onLease);
    TransportContext context =
        new TransportContext(group.name(), self, machine.sender().incarnation());
    String name = group.name() + "/" + self.id();
    transport =
        new ObservedTransport(
            parts.provider().open(context),
            checker,
            new RenewalPreemption(run, parts, view, name, this::check));
    log = MemberLog.beforeStart(group.name(), self.id());
    Monitor.Sources sources =
        new Monitor.Sources(
            view,
            margin,
            machine.sender().identity(),
            transport::counters,
            () -> new ElectionCounters.Events(0, 0),
            observation -> {});
    monitor = new Monitor(self, settings, machine.settings(), parts.core(), log, sources);
    Outputs outputs =
        new Outputs(
            transport,
            record ->
                machine.isReplica()
                    ? CompletableFuture.completedFuture(0L)
                    : parts.storage().save(group.name(), record),
            checker.tasks(),
            (at, event, beforeListener) -> {
              run.trace().add(name, summaryOf(event));
              events.accept(event);
            },
            monitor,
            () -> {});
    driver = new GroupDriver(parts.environment(), machine, settings, view, outputs, log);
    peers = new PeerHandler(driver, settings, monitor, log);
  }

  /** Leaves out the addresses of members, which would fill the screen. */
  private static Object summaryOf(ElectionEvent event) {
    return event instanceof ElectionEvent.MembersChanged changed
        ? "members " + changed.configurationId() + " " + RunTrace.idsOf(changed.members())
        : event;
  }

  private void onLease(Lease before, Lease after, long nowNanos) {
    margin.onLease(before, after, nowNanos);
    check();
  }

  /** Shows the checker the view that readers see now. */
  void check() {
    checker.onView(view.current());
    checker.onTiming(driver.times().timing());
  }

  boolean hasConfiguredTimes() {
    return driver.times().timing().equals(settings.timing());
  }

  NodeView view() {
    return view.current();
  }

  boolean isActive() {
    return view().isActive(parts.process().nanoTime());
  }

  Optional<RequestHeader> lastHeartbeat() {
    return checker.lastHeartbeat();
  }

  /** Makes it a replica. Call it before {@link #start}. */
  void steer(ReplicaPolicy policy, Supplier<CompletableFuture<Listing>> lookup) {
    ReplicaDriver steering =
        new ReplicaDriver(
            policy,
            parts.environment(),
            new ReplicaDriver.Parts(driver, view, transport, log, lookup));
    driver.setSteering(steering);
    monitor.setReplica(steering);
    replica = Optional.of(steering);
  }

  boolean isUnconfirmed() {
    return driver.ineligibility().contains(Eligibility.Reason.UNCONFIRMED);
  }

  boolean isStalled() {
    return replica.filter(ReplicaDriver::isStalled).isPresent();
  }

  String describe() {
    return view().role() + ", " + monitor.health().detail();
  }

  void start() {
    boolean eligible =
        !(run.plan().faults().contains(FaultKind.INELIGIBLE)
            && run.now() < Plan.FAULTS_END_NANOS
            && run.dice().oneIn(3));
    parts.await(
        driver.start(eligible),
        Duration.ofMinutes(1),
        () -> {
          transport.serve(new ObservedHandler(peers, checker, run.plan().repetition()));
          Registration unused = driver.addTask(leadership -> {}, false);
          serving = true;
          replica.ifPresent(ReplicaDriver::start);
          if (!eligible) {
            run.timeline().after(run.dice().millis(0, 1_000), () -> setEligible(true));
          }
        });
  }

  /** Whether the application could call it: its start has returned, and its close has not begun. */
  boolean isOpen() {
    return serving && !closing;
  }

  /** Gives the machine a command, and does not wait for the outcome. */
  @SuppressWarnings("FutureReturnValueIgnored") // The views show the outcome.
  void command(Input input) {
    driver.submitAsync(input);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The views show the outcome.
  void setEligible(boolean eligible) {
    parts.main().execute(() -> driver.setEligible(eligible));
  }

  void beIneligibleFor(long nanos) {
    setEligible(false);
    run.timeline().after(nanos, () -> setEligible(true));
  }

  /** It has been ineligible for so long, without faults, that its leader must know. */
  void setKnownAsIneligible() {
    checker.setKnownAsIneligible();
  }

  void fail() {
    checker.expectFailure();
    parts.main().execute(() -> peers.onTransportFailed("an injected fault"));
  }

  void close(Runnable onClosed) {
    closing = true;
    Duration timeout = settings.handOver().closeTimeout();
    parts
        .main()
        .execute(
            () ->
                CloseSequence.begin(driver, view, parts.core(), log)
                    .finish(timeout, this::await, () -> closeTransport(onClosed)));
  }

  private void await(CompletableFuture<?> done, Deadline deadline, Runnable next) {
    parts.await(done, Duration.ofNanos(deadline.remainingNanos()), next);
  }

  /** Production releases the store at the driver's end, so no new start can come before that. */
  private void closeTransport(Runnable onClosed) {
    checker.onTransportClosed();
    transport.close();
    parts.await(driver.ended(), Duration.ofMinutes(1), onClosed);
  }
}
