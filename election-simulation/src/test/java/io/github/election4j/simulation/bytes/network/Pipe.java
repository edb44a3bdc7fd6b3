/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes.network;

import io.github.election4j.simulation.bytes.RunContext;
import io.github.election4j.transport.socket.io.SimulatedTcp;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Carries the segments of one direction of one connection over a link, in order and without loss.
 */
final class Pipe implements SimulatedTcp.Pipe {

  private final RunContext run;
  private final Link link;
  private final Queue<Segment> inFlight = new ArrayDeque<>();

  private record Segment(long dueAt, Runnable arrival) {}

  Pipe(RunContext run, Link link) {
    this.run = run;
    this.link = link;
  }

  @Override
  public void send(int bytes, Runnable arrival) {
    inFlight.add(new Segment(run.now() + link.nextDelay(), arrival));
    if (inFlight.size() == 1) {
      scheduleFirst();
    }
  }

  private void scheduleFirst() {
    run.timeline().at(inFlight.element().dueAt(), this::deliverFirst);
  }

  private void deliverFirst() {
    if (run.now() < link.stalledUntil()) {
      // Each connection retransmits at a time of its own, so a new one can overtake an old one.
      run.timeline().at(link.stalledUntil() + run.dice().millis(0, 40), this::deliverFirst);
      return;
    }
    Segment first = inFlight.remove();
    if (!inFlight.isEmpty()) {
      scheduleFirst();
    }
    first.arrival().run();
  }
}
