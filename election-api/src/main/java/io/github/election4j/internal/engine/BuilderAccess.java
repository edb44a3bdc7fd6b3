/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.engine;

import io.github.election4j.ConfigurationException;
import io.github.election4j.ElectionBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * The methods of {@link ElectionBuilder} that only the command and the Spring starter may call.
 * They are not declared in the builder, because a public method there would be API. The builder
 * provides the implementation when its class is initialized, so before any builder exists.
 */
public abstract class BuilderAccess {

  private static volatile Optional<BuilderAccess> implementation = Optional.empty();

  protected BuilderAccess() {}

  public static void setImplementation(BuilderAccess access) {
    implementation = Optional.of(access);
  }

  /**
   * Validates the settings as {@link ElectionBuilder#start()} does, but looks for no engine and
   * starts nothing. The plan of a replica has the first address that the replica would try to bind.
   *
   * @throws ConfigurationException if the settings are invalid
   */
  public static ElectionPlan plan(ElectionBuilder builder) {
    return implementation.orElseThrow().planOf(builder);
  }

  /**
   * Raises the default grace period of scheduled jobs. A shorter time than the default has no
   * effect, and {@code taskGrace} and {@code closeTimeout} take precedence.
   */
  public static void raiseDefaultJobGrace(ElectionBuilder builder, Duration grace) {
    implementation.orElseThrow().raiseDefaultJobGraceOf(builder, grace);
  }

  /** Sets {@link ElectionPlan.Work#failoverWait}, which is zero by default. */
  public static void setFailoverWait(ElectionBuilder builder, Duration wait) {
    implementation.orElseThrow().setFailoverWaitOf(builder, wait);
  }

  protected abstract ElectionPlan planOf(ElectionBuilder builder);

  protected abstract void raiseDefaultJobGraceOf(ElectionBuilder builder, Duration grace);

  protected abstract void setFailoverWaitOf(ElectionBuilder builder, Duration wait);
}
