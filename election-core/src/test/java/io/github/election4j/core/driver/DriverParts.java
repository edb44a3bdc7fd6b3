/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionSettings;
import io.github.election4j.core.app.TestThreads;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.platform.Clock;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Builds what the tests of single parts of the driver need, and reaches them for other packages.
 */
public final class DriverParts {

  public static final int STALL_LEASES = HeartbeatRepeater.STALL_LEASES;

  private DriverParts() {}

  /**
   * Takes all permits of a process, so that the pre-votes of its elections with these peers wait.
   */
  public static void occupyAllCampaigns(Environment environment, String... peerAddresses) {
    CampaignLimiter limiter = environment.campaigns();
    for (int i = 0; i < limiter.maxPermits(); i++) {
      SerialExecutor executor =
          new SerialExecutor(environment.scheduler(), MemberLog.withoutMember());
      limiter
          .newPermit(executor, () -> true)
          .request(Set.of(peerAddresses), true, Duration.ofDays(1));
    }
  }

  static GroupListener ignoringListener() {
    return (GroupListener)
        Proxy.newProxyInstance(
            GroupListener.class.getClassLoader(),
            new Class<?>[] {GroupListener.class},
            (proxy, method, arguments) -> null);
  }

  static DriverContext context(
      Clock clock,
      TestThreads threads,
      SerialExecutor executor,
      Duration taskGrace,
      Consumer<Input> inputs) {
    ElectionSettings.HandOver defaults = ElectionSettings.DEFAULTS.handOver();
    ElectionSettings settings =
        ElectionSettings.DEFAULTS.withHandOver(
            new ElectionSettings.HandOver(
                taskGrace, defaults.closeTimeout(), defaults.onShutdown(), defaults.allowAdmin()));
    return new DriverContext(
        clock,
        threads.scheduler(),
        executor,
        settings,
        settings.handOver().taskGrace().toNanos(),
        threads.log(),
        ignoringListener(),
        inputs);
  }
}
