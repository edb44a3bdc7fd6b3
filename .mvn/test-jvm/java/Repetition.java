/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testjvm;

import org.junit.platform.launcher.LauncherInterceptor;

/**
 * Runs the selected tests as often as {@code -Drepeat} says, in one JVM. That finds a test that
 * fails only sometimes, or that leaves state behind.
 */
public final class Repetition implements LauncherInterceptor {

  @Override
  public <T> T intercept(Invocation<T> invocation) {
    T result = invocation.proceed();
    // The launcher also passes discoveries through here. Only an execution returns null.
    if (result == null) {
      for (int round = 1; round < Integer.getInteger("repeat"); round++) {
        invocation.proceed();
      }
    }
    return result;
  }

  @Override
  public void close() {}
}
