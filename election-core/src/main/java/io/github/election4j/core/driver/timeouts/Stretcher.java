/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.timeouts;

import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.core.driver.context.Counter;
import io.github.election4j.core.driver.context.Delay;
import io.github.election4j.core.driver.context.GroupListener;
import io.github.election4j.core.driver.context.PublishedView;
import io.github.election4j.core.driver.context.TimesInForce;
import io.github.election4j.core.machine.Confirmations;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.LeaseRenewal;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Verdict;
import java.time.Duration;
import java.util.Optional;

/**
 * Connects one election with the {@link DelayTracker} of its process (design, section 7,
 * Stretching). It reports the near misses that the election sees, and makes the input that tells
 * the machine which promise the delays of the whole process call for. The machine is safe with any
 * promise, so a mistake here costs only time or a leadership.
 *
 * <p>These events count as delays:
 *
 * <ul>
 *   <li>A timer fires late, or a leader's quorum confirms late: the lateness counts.
 *   <li>Without a leader, the reply to a pre-vote or vote takes longer than the RPC timeout, or a
 *       vote request gets no reply: that time counts. So elections that keep timing out back off,
 *       even if the cause is a slow disk.
 *   <li>A leader that fell silent answers again from the same process: its silence counts, so its
 *       successor learns of a pause in another process. A leader that answers at once has stepped
 *       down without a release, which counts as the delay that its lease tolerated.
 *   <li>A lease expires: the delay of its quorum so far counts.
 *   <li>The process runs many elections: it always expects a delay of 2 ms per election. When this
 *       process or a peer starts, closes, dies, hands over or returns, all elections have work at
 *       once. The process then expects 10 ms per election, if the configured lease does not
 *       tolerate that total. These estimates never count as recurring.
 * </ul>
 *
 * <p>Confined to the executor, except where it says otherwise.
 */
public final class Stretcher {

  /** A JVM that starts beside 100 elections delays them by about a second. */
  private static final int BUSY_FACTOR = 5;

  private final DelayTracker delays;
  private final ElectionMachine machine;
  private final MachineSettings settings;
  private final StretchRule rule;
  private final LeaseRenewal renewal;
  private final PublishedView view;
  private final Confirmations dueTimes;
  private final GroupListener listener;
  private final Timing configured;
  private final Timing ceiling;
  private final FollowedLeader leader;

  /** The promise of the latest {@link Input.PromiseWanted}. */
  private volatile long wantedNanos;

  private boolean running;
  private volatile TimesInForce inForce;

  public Stretcher(
      DelayTracker delays,
      ElectionMachine machine,
      Timing configured,
      PublishedView view,
      Confirmations dueTimes,
      GroupListener listener) {
    this.delays = delays;
    this.machine = machine;
    this.configured = configured;
    this.view = view;
    this.dueTimes = dueTimes;
    this.listener = listener;
    settings = machine.settings();
    rule = new StretchRule(settings);
    renewal = machine.leaseRenewal();
    wantedNanos = settings.promiseNanos();

    leader = new FollowedLeader(machine);
    ceiling = timesOf(settings.maxPromiseNanos()).timing();
    inForce = new TimesInForce(settings.promiseNanos(), configured);
  }

  // ---- signs of delay

  /** For any thread. */
  public void onDelay(Delay.Kind kind, long nanos, long nowNanos) {
    onDelay(new Delay(kind, nanos), nowNanos);
  }

  private void onDelay(Delay delay, long nowNanos) {
    if (rule.isNearMiss(delay.nanos())
        && (delay.kind().countsBeyondCeiling || !rule.isBeyondCeiling(delay.nanos()))) {
      delays.onDelay(delay, nowNanos);
    }
  }

  /**
   * A peer has confirmed a heartbeat or a beat. That confirmation was due at {@code dueNanos}.
   * Measures by how much the quorum is overdue, so a peer that is not needed may be as slow as it
   * likes. Returns whether the machine should now get {@link #nextInput}. For any thread.
   */
  public boolean onConfirmed(long dueNanos, long nowNanos) {
    // A peer that is on time makes no quorum late, so nearly every beat ends with this comparison.
    boolean late = rule.isNearMiss(nowNanos - dueNanos);
    if (late) {
      onDelay(Delay.Kind.QUORUM, quorumDelayNanos(nowNanos), nowNanos);
    }
    return late && isOutdated(nowNanos);
  }

  /** 0 unless a quorum has confirmed a heartbeat of the present leadership. */
  private long quorumDelayNanos(long nowNanos) {
    NodeView current = view.current();
    long delay = renewal.quorumDelayNanos(current, dueTimes, nowNanos).orElse(0);
    return current.lease().held() && delay < nowNanos - current.lease().fromNanos() ? delay : 0;
  }

  /** Takes the reply or failure of any call, before the machine gets it. */
  public void onCallEnded(Input result, Duration timeout, long tookNanos, long nowNanos) {
    if (result instanceof Input.ReplyReceived received) {
      if (received.reply().header().verdict() == Verdict.LEADER_ALIVE) {
        // Others hear a leader, so this member may be the only one that was cut off.
        return;
      }
      leader
          .onReply(received.reply().header().sender(), nowNanos - tookNanos, nowNanos)
          .ifPresent(pause -> onDelay(pause, nowNanos));
    } else if (result instanceof Input.CallFailed failed) {
      leader.onCallFailed(failed.peer(), nowNanos - tookNanos);
    }
    // Without a leader, a late result of a candidacy shows that no quorum has been quicker. A
    // pre-vote that times out shows nothing, because its peer may be down.
    boolean ofCandidacy =
        switch (result) {
          case Input.ReplyReceived received ->
              received.reply() instanceof PeerReply.PreVoteReply
                  || received.reply() instanceof PeerReply.VoteReply;
          case Input.CallFailed failed ->
              failed.request() instanceof PeerRequest.VoteRequest && tookNanos >= timeout.toNanos();
          default -> false;
        };
    if (ofCandidacy
        && tookNanos >= inForce.timing().rpcTimeout().toNanos()
        && view.current().leader().isEmpty()) {
      onDelay(Delay.Kind.QUORUM, tookNanos, nowNanos);
    }
  }

  /** Called while the view still shows the lease. */
  public void onLeaseExpired(long nowNanos) {
    long least = settings.leastToleratedNanos();
    onDelay(Delay.Kind.EXPIRY, Math.max(least, quorumDelayNanos(nowNanos)), nowNanos);
  }

  public void onStarted(long nowNanos) {
    running = true;
    delays.onElectionStarted();
    onBusy(nowNanos);
  }

  /**
   * A process starts, closes, dies or returns, which gives work to all elections that it shares
   * with this one. That is ignored while the configured lease tolerates it. For any thread.
   */
  public void onBusy(long nowNanos) {
    long busyNanos = BUSY_FACTOR * delays.expected().nanos();
    if (busyNanos > settings.leastToleratedNanos()) {
      onDelay(Delay.Kind.ELECTIONS, busyNanos, nowNanos);
    }
  }

  public void onEnded() {
    if (running) {
      running = false;
      delays.onElectionEnded();
    }
  }

  // ---- the times

  /** Whether {@link #nextInput} has one. For any thread. */
  public boolean isOutdated(long nowNanos) {
    return rule.promiseFor(delays.longest(nowNanos).nanos()) != wantedNanos;
  }

  /** The input for the machine, if the delays call for another promise than it knows. */
  public Optional<Input> nextInput(long nowNanos) {
    Delay longest = delays.longest(nowNanos);
    long before = wantedNanos;
    long wanted = rule.promiseFor(longest.nanos());
    if (wanted == before) {
      return Optional.empty();
    }
    wantedNanos = wanted;
    if (delays.isFirstToReport(settings, wanted)) {
      listener.onStretched(timesOf(before), timesOf(wanted), longest);
    }
    return Optional.of(new Input.PromiseWanted(wanted));
  }

  /** Reads the machine after a step, before the effects of that step are executed. */
  public void onStep(Input input, long nowNanos) {
    long promiseInForceNanos = machine.promiseInForceNanos();
    if (input instanceof Input.PeerReconnected
        || (input instanceof Input.RequestReceived received
            && received.request() instanceof PeerRequest.TimeoutNow)) {
      onBusy(nowNanos);
    }
    leader.onStep(input, nowNanos);
    if (promiseInForceNanos != inForce.promiseNanos()) {
      listener.count(
          promiseInForceNanos > inForce.promiseNanos()
              ? Counter.TIMES_STRETCHED
              : Counter.TIMES_SHORTENED);
      inForce = timesOf(promiseInForceNanos);
      listener.onTimesChanged(inForce);
    }
  }

  public boolean isTooSlowToRepeat(long roundTripNanos) {
    return settings.isDistant(roundTripNanos, inForce.promiseNanos());
  }

  /** For any thread. */
  public TimesInForce inForce() {
    return inForce;
  }

  public Timing ceiling() {
    return ceiling;
  }

  public long heartbeatNanosFor(long promiseNanos) {
    return TimesInForce.heartbeatNanos(promiseNanos, configured, settings);
  }

  private TimesInForce timesOf(long promiseNanos) {
    return TimesInForce.of(promiseNanos, configured, settings);
  }
}
