/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.testkit;

import io.github.election4j.ElectionListener;
import io.github.election4j.ElectionSettings;
import io.github.election4j.ElectionSettings.HandOver;
import io.github.election4j.ElectionSettings.Lease;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Member;
import io.github.election4j.core.driver.GroupDriver;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.MessageLimit;
import io.github.election4j.internal.engine.ElectionPlan;
import io.github.election4j.internal.engine.ElectionPlan.OnShutdown;
import io.github.election4j.internal.engine.ElectionPlan.Storage;
import io.github.election4j.spi.ElectionObserverProvider;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Builds an {@link ElectionPlan} without validating it, so that a test can use times that the real
 * builder refuses. By default the member is eligible, keeps its vote in memory, has fixed timeouts,
 * never yields and does not rehearse.
 */
public final class TestPlan {

  private String group;
  private Timing timing;
  private Lease lease;
  private int minimumQuorum;
  private HandOver handOver;
  private List<Member> founders = List.of();
  private Member self = Member.of("a", "a");
  private int minimumFounders = ElectionPlan.ALL_FOUNDERS;
  private boolean firstTermFromClock;
  private Duration stretchUpTo = Duration.ZERO;
  private Duration yieldAfter = Duration.ZERO;
  private Duration jobGrace = Duration.ZERO;
  private boolean rehearse;
  private Optional<String> serviceAddress = Optional.empty();
  private TransportProvider transport = new Unopened();
  private Storage storage = new Storage.Volatile();
  private List<ElectionListener> listeners = List.of();
  private List<ElectionObserverProvider> observers = List.of();

  private TestPlan(ElectionSettings settings) {
    group = settings.group();
    timing = settings.timing();
    lease = settings.lease();
    minimumQuorum = settings.minimumQuorum();
    handOver = settings.handOver();
  }

  public static TestPlan of(ElectionSettings settings) {
    return new TestPlan(settings);
  }

  /** Returns a plan with {@link TestSettings#LOCAL}. */
  public static TestPlan local() {
    return of(TestSettings.LOCAL);
  }

  public TestPlan members(Member own, List<Member> all) {
    self = own;
    founders = all;
    return this;
  }

  public TestPlan group(String value) {
    group = value;
    return this;
  }

  public TestPlan timing(Timing value) {
    timing = value;
    return this;
  }

  public TestPlan lease(Lease value) {
    lease = value;
    return this;
  }

  public TestPlan minimumQuorum(int value) {
    minimumQuorum = value;
    return this;
  }

  public TestPlan handOver(HandOver value) {
    handOver = value;
    return this;
  }

  public TestPlan minimumFounders(int value) {
    minimumFounders = value;
    return this;
  }

  public TestPlan firstTermFromClock(boolean value) {
    firstTermFromClock = value;
    return this;
  }

  public TestPlan stretchUpTo(Duration value) {
    stretchUpTo = value;
    return this;
  }

  public TestPlan yieldAfter(Duration value) {
    yieldAfter = value;
    return this;
  }

  public TestPlan jobGrace(Duration value) {
    jobGrace = value;
    return this;
  }

  public TestPlan rehearse(boolean value) {
    rehearse = value;
    return this;
  }

  public TestPlan transport(TransportProvider value) {
    transport = value;
    return this;
  }

  public TestPlan storage(Storage value) {
    storage = value;
    return this;
  }

  public TestPlan serviceAddress(Optional<String> value) {
    serviceAddress = value;
    return this;
  }

  public TestPlan listener(ElectionListener value) {
    listeners = List.of(value);
    return this;
  }

  public TestPlan observer(ElectionObserverProvider value) {
    observers = List.of(value);
    return this;
  }

  public ElectionSettings settings() {
    return new ElectionSettings(group, timing, lease, minimumQuorum, handOver);
  }

  public ElectionPlan build() {
    return new ElectionPlan(
        group,
        self,
        new ElectionPlan.Members(
            founders,
            Optional.empty(),
            Optional.empty(),
            minimumFounders,
            minimumQuorum,
            firstTermFromClock,
            handOver.allowAdmin()),
        new ElectionPlan.Times(timing, lease, stretchUpTo, yieldAfter, rehearse),
        new ElectionPlan.Work(
            /* eligible= */ true,
            ElectionPlan.UserThreads.VIRTUAL,
            handOver.taskGrace(),
            jobGrace,
            /* failoverWait= */ Duration.ZERO,
            handOver.closeTimeout(),
            handOver.onShutdown() ? OnShutdown.CLOSE : OnShutdown.STAY_OPEN,
            serviceAddress),
        new ElectionPlan.Plugins(transport, storage, listeners, observers));
  }

  /** Returns the settings of the state machine as in production, without a message limit. */
  public MachineSettings machineSettings() {
    return GroupDriver.machineSettings(build(), MessageLimit.NONE);
  }

  /**
   * Like {@link #machineSettings}, but with exactly the configured heartbeat interval, which the
   * driver would shorten by a tenth.
   */
  public MachineSettings exactMachineSettings() {
    MachineSettings usual = machineSettings();
    MachineSettings.Timing early = usual.timing();
    return TestSettings.withTiming(
        usual,
        new MachineSettings.Timing(
            timing.heartbeatInterval().toNanos(),
            early.minElectionNanos(),
            early.maxElectionNanos(),
            early.handOverNanos(),
            early.yieldNanos()));
  }

  /** The provider for a test that wires its own transport. */
  private static final class Unopened implements TransportProvider {

    @Override
    public String name() {
      return "unopened";
    }

    @Override
    public Transport open(TransportContext context) {
      throw new AssertionError("this plan has no transport; call transport()");
    }
  }
}
