/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.driver.context.GroupListener;
import io.github.election4j.core.driver.context.SerialExecutor;
import io.github.election4j.core.driver.peers.HeartbeatRepeater;
import io.github.election4j.core.driver.peers.RequestLimiter;
import io.github.election4j.core.log.MemberLog;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Set;

/**
 * Builds fixtures for tests of individual driver parts, and exposes those parts to other packages.
 */
public final class DriverParts {

  public static final int STALL_LEASES = HeartbeatRepeater.STALL_LEASES;

  private DriverParts() {}

  /**
   * Takes all permits of a process, so that the pre-votes of its elections with these peers wait.
   */
  public static void occupyAllCampaigns(Environment environment, String... peerAddresses) {
    RequestLimiter limiter = environment.campaigns();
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
}
