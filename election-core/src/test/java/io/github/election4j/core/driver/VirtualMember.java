/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Member;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.core.driver.VirtualTasks.Job;
import io.github.election4j.core.driver.context.GroupListener;
import io.github.election4j.core.driver.context.PublishedView;
import io.github.election4j.core.driver.context.TimesInForce;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.monitor.Monitor;
import io.github.election4j.core.records.RecordFile;
import io.github.election4j.core.runtime.StatusQueries;
import io.github.election4j.core.store.DiskCheck;
import io.github.election4j.core.testkit.SimulatedPlatform;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.spi.Evidence;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** One member of a {@link VirtualCluster}: a disk, and the real driver of its latest process. */
public final class VirtualMember {

  public GroupDriver driver;
  public Monitor monitor;
  public PublishedView view;
  SimulatedPlatform platform;
  Environment environment;
  public int leaderships;

  /** The warnings of the monitors of all its processes. */
  final List<String> warnings = new ArrayList<>();

  /** How long a request takes to reach this member. */
  Duration latency;

  Duration fsync = Duration.ZERO;

  /** Gets the times that the driver has chosen, before the state machine does. */
  Consumer<TimesInForce> onStretched = chosen -> {};

  private final VirtualCluster cluster;
  private final Member self;
  private final Configuration founders;
  private final boolean replica;
  private final RandomGenerator random;
  private final VirtualTasks tasks;
  private ElectionMachine machine;
  private PeerHandler handler;
  private Optional<VoteRecord> disk = Optional.empty();
  private long disks = 1;
  private boolean diskFull;

  /** Creates the process, which takes no part before {@link #start}. */
  VirtualMember(VirtualCluster cluster, Member self, Configuration founders) {
    this(cluster, self, founders, false);
  }

  /** Creates an unstarted replica. Each of its processes has a new identity and no record. */
  static VirtualMember replica(VirtualCluster cluster, Member self) {
    return new VirtualMember(cluster, self, Configuration.NONE, true);
  }

  private VirtualMember(
      VirtualCluster cluster, Member self, Configuration founders, boolean replica) {
    this.replica = replica;
    this.cluster = cluster;
    this.self = self;
    this.founders = founders;
    random = cluster.setup().randoms().apply(self.id());
    latency = cluster.setup().latency();
    tasks = new VirtualTasks(cluster.timeline());
    newProcess(UnaryOperator.identity());
  }

  private void newProcess(UnaryOperator<NodeIdentity> drawn) {
    VirtualCluster.Setup setup = cluster.setup();
    platform =
        new SimulatedPlatform(cluster.timeline(), cluster.newClock(), new SplittableRandom(disks));
    NodeIdentity identity =
        replica
            ? NodeIdentity.ofReplica(self, platform.wallTime().toEpochMilli(), secret())
            : new NodeIdentity(self, 1, secret())
                .withFirstTermFromClock(setup.firstTermFromClock());
    machine = new ElectionMachine(drawn.apply(identity), setup.machine(), disk, founders, random);
    environment = Environment.start(platform);
    WiredDriver wired =
        WiredDriver.wire(
            environment,
            machine,
            TestPlan.of(setup.settings()).build(),
            (before, after, nowNanos) -> {},
            (published, listener) -> newOutputs(listener));
    view = wired.view();
    monitor = wired.monitor();
    driver = wired.driver();
    handler = wired.handler();
    DiskCheck check =
        new DiskCheck(
            platform, () -> diskFull ? failedWrite() : CompletableFuture.completedFuture(null));
    monitor.readDiskFaultFrom(check::poll);
    monitor.sendWarningsTo((topic, message) -> warnings.add(message));
  }

  private Outputs newOutputs(GroupListener listener) {
    return new Outputs(
        cluster.newTransport(this),
        this::write,
        RecordFile.NONE,
        tasks.launcher(),
        (at, event, before) ->
            leaderships += event instanceof ElectionEvent.LeadershipGained ? 1 : 0,
        reportingToCluster(listener),
        () -> {});
  }

  private long secret() {
    return 100 * disks + id().hashCode();
  }

  /** A listener that forwards all calls, and also reports each effect and step to the cluster. */
  private GroupListener reportingToCluster(GroupListener listener) {
    return (GroupListener)
        Proxy.newProxyInstance(
            GroupListener.class.getClassLoader(),
            new Class<?>[] {GroupListener.class},
            (proxy, method, arguments) -> {
              switch (method.getName()) {
                case "onEffect" -> cluster.onEffect(this, (Effect) arguments[0]);
                case "onStretched" -> onStretched.accept((TimesInForce) arguments[1]);
                case "onStepEnded" -> cluster.checkSafety();
                default -> {}
              }
              return method.invoke(listener, arguments);
            });
  }

  public String id() {
    return self.id();
  }

  public boolean isReplica() {
    return replica;
  }

  public long identity() {
    return machine.sender().identity();
  }

  // ---- process

  @SuppressWarnings("FutureReturnValueIgnored") // The view shows the outcome.
  void start(boolean eligible) {
    driver.start(eligible);
    cluster.settle();
  }

  /** Starts a new process on the same disk. Messages of the old process stay in flight. */
  public void restart() {
    restart(UnaryOperator.identity());
  }

  /** Likewise, with the random numbers that the process has drawn for its {@link NodeIdentity}. */
  void restart(long incarnationHint, long identityHint) {
    restart(usual -> new NodeIdentity(self, incarnationHint, identityHint));
  }

  private void restart(UnaryOperator<NodeIdentity> drawn) {
    platform.kill();
    if (replica) {
      wipe();
    }
    newProcess(drawn);
    start(true);
  }

  /** Makes a replica's process leave its cluster and continue with a new identity. */
  public void startAgain() {
    disks++;
    submit(new Input.Restarted(NodeIdentity.identityOf(secret())));
  }

  /** Submits an input, and runs everything that is due at once as a result. */
  public void submit(Input input) {
    platform.run(() -> driver.submit(input));
    cluster.settle();
  }

  public void suspect(String peer) {
    platform.run(() -> handler.suspect(peer, Evidence.CONNECTION_ENDED));
    cluster.settle();
  }

  /** Reports that a peer has connected again, as the socket transport does. */
  public void acquit(String peer) {
    platform.run(() -> handler.acquit(peer));
    cluster.settle();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The view shows the outcome.
  public void setEligible(boolean eligible) {
    driver.setEligible(eligible);
    cluster.settle();
  }

  /** Hands over, and ends the process a second later. */
  public void close() {
    CloseSequence.begin(driver, view, platform, MemberLog.withoutMember());
    cluster.pass(Duration.ofSeconds(1));
    cluster.crash(id());
  }

  public StatusQueries queries() {
    return new StatusQueries(view, monitor, driver);
  }

  PeerHandler handler() {
    return handler;
  }

  public void pause() {
    platform.pause();
  }

  public void resume() {
    platform.resume();
  }

  public boolean isRunning() {
    return !platform.isKilled();
  }

  public boolean isPaused() {
    return platform.isPaused();
  }

  public NodeView view() {
    return view.current();
  }

  /** A paused member can be active, because it may act on its lease as soon as it resumes. */
  public boolean isActive() {
    return isRunning() && view().isActive(cluster.nowNanos());
  }

  ElectionStatus status() {
    return monitor.status(driver.lease()::remainingNanos);
  }

  // ---- tasks

  public Registration register(Job job, Optional<OnFailure> policy) {
    return tasks.register(driver, job, policy);
  }

  public Registration registerOnce(VirtualTasks.Job job) {
    return tasks.registerOnce(driver, job);
  }

  /** Registers a task that runs in each leadership and ignores its interrupt. */
  public void holdTasks() {
    Job job = new Job();
    job.endsAfterInterrupt = Duration.ofHours(1);
    register(job, Optional.empty());
    cluster.settle();
  }

  // ---- disk

  public Optional<VoteRecord> disk() {
    return disk;
  }

  private CompletableFuture<Long> write(VoteRecord record) {
    if (diskFull) {
      return failedWrite();
    }
    CompletableFuture<Long> durable = new CompletableFuture<>();
    long nanos = fsync.toNanos();
    Runnable complete =
        () -> {
          disk = Optional.of(record);
          durable.complete(nanos);
        };
    if (nanos == 0) {
      complete.run();
    } else {
      platform.runAfter(nanos, complete);
    }
    return durable;
  }

  private static CompletableFuture<Long> failedWrite() {
    return CompletableFuture.failedFuture(new IOException("the disk is full"));
  }

  /** Puts an earlier result of {@link #disk} on the disk. */
  public void restore(Optional<VoteRecord> backup) {
    disk = backup;
  }

  public void wipe() {
    disk = Optional.empty();
    disks++;
  }

  public void fillDisk() {
    diskFull = true;
  }

  public void repairDisk() {
    diskFull = false;
  }
}
