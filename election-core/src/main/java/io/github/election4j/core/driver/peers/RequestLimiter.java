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
 * Limits how many elections of a process send one kind of request at a time. If hundreds campaigned
 * at once, their requests would queue for seconds and delay the heartbeats of the other elections.
 * A second instance limits the questions for service addresses. The limiter only delays requests,
 * so safety does not depend on it.
 *
 * <p>The limit applies to each set of peer addresses separately, so elections that are waiting for
 * unresponsive peers do not delay elections that have other peers.
 */
public final class RequestLimiter {

  /** The order in which permits are granted. Within a priority, the oldest request is first. */
  private enum Priority {
    /**
     * This member is the election's preferred leader. Such elections campaign first, so that each
     * member gets its share of the leaderships.
     */
    PREFERRED,
    OTHER,
    /** The election has already had a permit, but did not elect a leader or get its answer. */
    RETRY
  }

  /**
   * One request for a permit. {@code released} is set once, when the election releases the permit
   * or the permit expires.
   */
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

  /** The waiting and granted requests of all elections that have the same peer addresses. */
  private static final class Lane {
    private final Queue<Request> waiting = new PriorityQueue<>();
    private int granted;
  }

  private final Scheduler scheduler;
  private final int maxPermits;

  /**
   * Guards the fields below. The limiter has its own executor, so that one stalled election cannot
   * block the other elections.
   */
  private final SerialExecutor executor;

  private final Map<Set<String>, Lane> lanes = new HashMap<>();
  private long requests;

  public RequestLimiter(Scheduler scheduler, int maxPermits) {
    this.scheduler = scheduler;
    this.maxPermits = maxPermits;
    executor = new SerialExecutor(scheduler, MemberLog.withoutMember());
  }

  public int maxPermits() {
    return maxPermits;
  }

  /**
   * Creates the permit for one election.
   *
   * @param sendWaiting runs on {@code electionExecutor} when the permit is granted, sends the
   *     election's waiting requests, and returns whether there were any
   */
  public Permit newPermit(SerialExecutor electionExecutor, BooleanSupplier sendWaiting) {
    return new Permit(electionExecutor, sendWaiting);
  }

  private void enqueue(Permit permit, Set<String> addresses, Priority priority, Duration expiry) {
    Lane lane = lanes.computeIfAbsent(addresses, _ -> new Lane());
    lane.waiting.add(
        new Request(permit, addresses, priority, requests++, expiry, new AtomicBoolean()));
    grantWaiting(lane);
  }

  private void grantWaiting(Lane lane) {
    while (!lane.waiting.isEmpty() && lane.granted < maxPermits) {
      Request next = lane.waiting.remove();
      lane.granted++;
      // Expire the permit on the scheduler, because the election's executor may have stalled.
      scheduler.schedule(next.expiry.toNanos(), () -> release(next));
      next.permit.electionExecutor.execute(() -> next.permit.onGranted(next));
    }
  }

  /**
   * Releases the permit of a granted request, unless it was already released. May be called on any
   * thread.
   */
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

  /** One election's permission to send. Confined to the executor of that election. */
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
     * Requests the permit, unless a request is already waiting. Once granted, the permit is held
     * for at most {@code expiry}.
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

    /**
     * Releases the permit because the election has a leader. The next request does not count as a
     * retry.
     */
    void onElectionOver() {
      tried = false;
      release();
    }

    public void release() {
      latest.ifPresent(RequestLimiter.this::release);
    }
  }
}
