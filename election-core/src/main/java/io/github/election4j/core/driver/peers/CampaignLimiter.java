/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.peers;

import static java.util.Objects.requireNonNull;

import io.github.election4j.core.driver.context.SerialExecutor;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.platform.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Limits how many elections of a process campaign at a time. If hundreds did so at once, their
 * requests would queue for seconds in front of each other's heartbeats. The limiter only delays
 * requests, so safety does not depend on it.
 *
 * <p>The limit applies to each set of peer addresses separately. So elections that wait for peers
 * that hang do not delay those with other peers.
 */
public final class CampaignLimiter {

  private static final int PERMITS_PER_PROCESSOR = 4;

  /** The order in which requests are granted; within each kind, the oldest first. */
  private enum Priority {
    /** This member is the preferred one. So each member gets its share of the leaderships. */
    PREFERRED,
    OTHER,
    /** The election has had a permit and found no leader. */
    RETRY
  }

  /** One use of a permit. {@code released} is set once, by the election or by the expiry. */
  private record Request(
      Permit permit,
      Set<String> addresses,
      Priority priority,
      long number,
      Duration expiry,
      AtomicBoolean released)
      implements Comparable<Request> {

    @Override
    public int compareTo(Request other) {
      int order = priority.compareTo(other.priority);
      return order != 0 ? order : Long.compare(number, other.number);
    }
  }

  /** The requests of the elections with one set of peers. */
  private static final class Lane {
    private final Queue<Request> waiting = new PriorityQueue<>();
    private int granted;
  }

  private final Scheduler scheduler;
  private final int maxPermits;

  /**
   * Guards the fields below. It is not that of an election, whose stall must not stop the others.
   */
  private final SerialExecutor executor;

  private final Map<Set<String>, Lane> lanes = new HashMap<>();
  private long requests;

  public CampaignLimiter(Scheduler scheduler, int processors) {
    this.scheduler = scheduler;
    maxPermits = PERMITS_PER_PROCESSOR * processors;
    executor = new SerialExecutor(scheduler, MemberLog.withoutMember());
  }

  public int maxPermits() {
    return maxPermits;
  }

  /**
   * The permit of one election.
   *
   * @param sendWaiting runs on {@code electionExecutor} when the permit is granted, and returns
   *     whether any request was still waiting
   */
  public Permit newPermit(SerialExecutor electionExecutor, BooleanSupplier sendWaiting) {
    return new Permit(electionExecutor, sendWaiting);
  }

  private void enqueue(Permit permit, Set<String> addresses, Priority priority, Duration expiry) {
    Lane lane = lanes.computeIfAbsent(addresses, ignored -> new Lane());
    lane.waiting.add(
        new Request(permit, addresses, priority, requests++, expiry, new AtomicBoolean()));
    grantWaiting(lane);
  }

  private void grantWaiting(Lane lane) {
    while (!lane.waiting.isEmpty() && lane.granted < maxPermits) {
      Request next = lane.waiting.remove();
      lane.granted++;
      // The expiry is no step of the election, because that may have stalled.
      scheduler.schedule(next.expiry.toNanos(), () -> release(next));
      next.permit.electionExecutor.execute(() -> next.permit.onGranted(next));
    }
  }

  /** Frees the place of a granted request, unless it is free already. For any thread. */
  private void release(Request request) {
    if (!request.released.getAndSet(true)) {
      executor.execute(() -> onReleased(request.addresses));
    }
  }

  private void onReleased(Set<String> addresses) {
    Lane lane = requireNonNull(lanes.get(addresses));
    lane.granted--;
    grantWaiting(lane);
    if (lane.granted == 0) {
      lanes.remove(addresses);
    }
  }

  /** The permit of one election. Its methods run on the executor of that election. */
  public final class Permit {

    private final SerialExecutor electionExecutor;
    private final BooleanSupplier sendWaiting;
    private Optional<Request> latest = Optional.empty();
    private boolean requested;

    /** Whether the permit was requested since the election last had a leader. */
    private boolean tried;

    private Permit(SerialExecutor electionExecutor, BooleanSupplier sendWaiting) {
      this.electionExecutor = electionExecutor;
      this.sendWaiting = sendWaiting;
    }

    /** Whether the election may send its requests now. */
    boolean isHeld() {
      return latest.isPresent() && !latest.get().released.get();
    }

    /**
     * Queues the permit, unless it is queued. Once granted, it lasts for {@code expiry} at most.
     */
    public void request(Set<String> peerAddresses, boolean preferred, Duration expiry) {
      if (!requested) {
        requested = true;
        Priority first = preferred ? Priority.PREFERRED : Priority.OTHER;
        Priority priority = tried ? Priority.RETRY : first;
        tried = true;
        executor.execute(() -> enqueue(this, peerAddresses, priority, expiry));
      }
    }

    private void onGranted(Request request) {
      requested = false;
      latest = Optional.of(request);
      if (!sendWaiting.getAsBoolean()) {
        release();
      }
    }

    /** The election has a leader, so its next request is no retry. */
    void onElectionOver() {
      tried = false;
      release();
    }

    void release() {
      latest.ifPresent(CampaignLimiter.this::release);
    }
  }
}
