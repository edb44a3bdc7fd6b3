/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.network;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;

import io.github.election4j.simulation.bytes.RunContext;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.Optional;

/** One direction between two hosts. All times are true ones. */
public final class Link {

  private static final long MIN_BASE_NANOS = 20_000;

  private final RunContext run;
  private long baseNanos;

  private long stalledUntil;
  private long slowUntil;
  private long slowNanos;
  private long failingUntil;
  private boolean refuses;

  Link(RunContext run) {
    this.run = run;
    baseNanos =
        run.dice().between(MIN_BASE_NANOS, run.dice().oneIn(4) ? 8 * MILLISECOND : MILLISECOND);
  }

  /** Gives this link the delay of a loopback interface. */
  public void makeLocal() {
    baseNanos = MIN_BASE_NANOS;
  }

  long nextDelay() {
    return baseNanos + run.dice().between(0, baseNanos) + (run.now() < slowUntil ? slowNanos : 0);
  }

  long stalledUntil() {
    return stalledUntil;
  }

  public void stallFor(long nanos) {
    stalledUntil = Math.max(stalledUntil, run.now() + nanos);
  }

  public void slowDownFor(long nanos) {
    slowUntil = run.now() + nanos;
    slowNanos = run.dice().millis(10, 140);
  }

  /** Lengthens the delay for the rest of the run. */
  public void slowDownForGood(long nanos) {
    slowUntil = Long.MAX_VALUE;
    slowNanos = nanos;
  }

  /** Lets connects fail on their way: as refused by a firewall, or for lack of a route. */
  public void failConnectsFor(long nanos, boolean asRefused) {
    failingUntil = run.now() + nanos;
    refuses = asRefused;
  }

  Optional<IOException> connectFailure() {
    if (run.now() >= failingUntil) {
      return Optional.empty();
    }
    return Optional.of(
        refuses
            ? new ConnectException("Connection refused")
            : new NoRouteToHostException("No route to host"));
  }
}
