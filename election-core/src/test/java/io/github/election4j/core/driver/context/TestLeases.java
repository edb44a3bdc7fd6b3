/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.platform.ManualPlatform;

/** Reads a view for tests that have no driver. */
public final class TestLeases {

  private TestLeases() {}

  /** Returns a reader for which each expiry is final, so that it never waits. */
  public static LeaseReader of(PublishedView view) {
    return of(view, ResumptionRule.NEVER);
  }

  public static LeaseReader of(PublishedView view, ResumptionRule rule) {
    ManualPlatform unused = new ManualPlatform();
    MemberLog log = new MemberLog("default", "a", () -> 0);
    return new LeaseReader(view, rule, new SerialExecutor(unused.newScheduler(), log), unused);
  }
}
