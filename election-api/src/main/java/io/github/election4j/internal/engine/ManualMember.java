/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.engine;

import io.github.election4j.Election;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * The engine's implementation of {@code ManualElection}, whose Javadoc specifies all methods.
 * Thread-safe.
 */
public interface ManualMember extends Election {

  /**
   * The settings of a manual member.
   *
   * @param start the first time of a clock that only {@link #advance} moves; empty for the real
   *     clock
   * @param earliestTick no tick before this time runs
   */
  record Plan(
      String id,
      Duration taskGrace,
      boolean platformThreads,
      Optional<Instant> start,
      Instant earliestTick) {}

  void grant();

  void lose();

  void handOver();

  void advance(Duration time) throws InterruptedException;

  void awaitJobs(Duration timeout) throws InterruptedException, TimeoutException;

  Clock clock();

  // A manual member changes at once, so the following methods never wait and never time out.

  @Override
  Leader resign(Duration timeout);

  @Override
  Leader transferTo(String successor, Duration timeout);

  @Override
  List<Member> updateMembers(List<Member> members, Duration timeout);
}
