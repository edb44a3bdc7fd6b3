/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import io.github.election4j.ElectionSettings.HandOver;
import io.github.election4j.ElectionSettings.Timing;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The times set in a builder, and computed values for the others. If a user raises a single time,
 * the others must grow with it: otherwise it would break their rules, or make their quick failover
 * meaningless.
 *
 * <p>If the shortest election timeout is not set, it grows by the largest factor of any time that
 * was raised. All other times that are not set scale with the shortest election timeout.
 */
final class TimingChoice {

  /**
   * The times of a member that sets none. The lease is as long as the shortest election timeout,
   * and tolerates a delay of about 0.7 s, which is well above the pauses of a garbage collector.
   * The heartbeat interval stays below the election timeout of {@link Timing#LOCAL}, so a follower
   * with that preset does not time out. In {@code StretchScoreTest}, heartbeats every 200 ms lose
   * more leaderships, and a wider range of timeouts only slows a failover.
   */
  private static final Timing STEADY =
      new Timing(
          Duration.ofMillis(125),
          Duration.ofSeconds(1),
          Duration.ofMillis(1_250),
          Duration.ofSeconds(1));

  /**
   * With the close timeout that follows, a replica stops within the 30 s that Kubernetes allows.
   */
  private static final Duration JOB_GRACE = Duration.ofSeconds(15);

  /** The values to scale, if the user sets a single time. */
  private Timing base;

  private Duration baseLease;
  private boolean baseIsGiven;
  private final HandOver baseHandOver;
  private final boolean handOverIsGiven;

  Optional<Duration> heartbeatInterval = Optional.empty();
  Optional<Duration> minElectionTimeout = Optional.empty();
  Optional<Duration> maxElectionTimeout = Optional.empty();
  Optional<Duration> rpcTimeout = Optional.empty();
  Optional<Duration> lease = Optional.empty();
  Optional<Duration> taskGrace = Optional.empty();
  Optional<Duration> closeTimeout = Optional.empty();

  Optional<Duration> stretchUpTo = Optional.empty();

  /** {@code isGiven} says whether the user has chosen {@code base}, or it is the default. */
  TimingChoice(ElectionSettings base, boolean isGiven) {
    baseIsGiven = isGiven;
    this.base = base.timing();
    baseLease = base.lease().promise();
    baseHandOver = base.handOver();
    handOverIsGiven = isGiven;
  }

  /** Replaces the values to scale. The promise becomes the shortest election timeout. */
  void setBase(Timing given) {
    base = given;
    baseLease = given.minElectionTimeout();
    baseIsGiven = true;
  }

  /** The ceiling of the shortest election timeout. A time that the user gives fixes all times. */
  Duration ceiling() {
    return stretchUpTo.orElseGet(() -> (isGiven() ? timing() : Timing.WIDE).minElectionTimeout());
  }

  private boolean isGiven() {
    return baseIsGiven || isScaled();
  }

  /** Under a ceiling that {@link #STEADY} exceeds, the times begin at {@link #base} instead. */
  private boolean isSteady() {
    return !isGiven() && ceiling().compareTo(STEADY.minElectionTimeout()) >= 0;
  }

  /**
   * The least valid {@code yieldAfter}. It does not follow {@link #STEADY}, because programs that
   * set no time may already use a shorter one.
   */
  Duration minYieldAfter() {
    return (isSteady() ? base : timing()).maxElectionTimeout();
  }

  /** Whether a time is set by which the others scale. */
  private boolean isScaled() {
    return heartbeatInterval.isPresent()
        || minElectionTimeout.isPresent()
        || rpcTimeout.isPresent()
        || lease.isPresent();
  }

  /** The resulting times, except for the lease. */
  Timing timing() {
    if (isSteady()) {
      return STEADY;
    }
    if (!isScaled() && maxElectionTimeout.isEmpty()) {
      return base;
    }
    Scale scale = scale();
    return new Timing(
        heartbeatInterval.orElseGet(() -> heartbeatScale(scale).of(base.heartbeatInterval())),
        minElectionTimeout.orElseGet(() -> scale.of(base.minElectionTimeout())),
        maxElectionTimeout.orElseGet(() -> scale.of(base.maxElectionTimeout())),
        rpcTimeout.orElseGet(() -> scale.of(base.rpcTimeout())));
  }

  /** The resulting promise. */
  Duration lease() {
    if (isSteady()) {
      return STEADY.minElectionTimeout();
    }
    return isScaled() ? lease.orElseGet(() -> scale().of(baseLease)) : baseLease;
  }

  /** The resulting grace: shorter than the default if the close timeout is too short for it. */
  Duration taskGrace() {
    return graceOr(baseHandOver.taskGrace());
  }

  /** The same for scheduled jobs, whose default is longer. */
  Duration jobGrace() {
    return handOverIsGiven ? taskGrace() : graceOr(JOB_GRACE);
  }

  private Duration graceOr(Duration usual) {
    return taskGrace.orElseGet(
        () ->
            closeTimeout
                .filter(TimingChoice::isPlausible)
                .map(close -> close.multipliedBy(2).dividedBy(3))
                .filter(most -> most.compareTo(usual) < 0)
                .orElse(usual));
  }

  /** The resulting close timeout: longer than the default if the grace needs it. */
  Duration closeTimeout() {
    Duration usual = baseHandOver.closeTimeout();
    return closeTimeout.orElseGet(
        () ->
            taskGrace
                .filter(TimingChoice::isPlausible)
                .map(grace -> grace.multipliedBy(3).plusNanos(1).dividedBy(2))
                .filter(least -> least.compareTo(usual) > 0)
                .orElse(usual));
  }

  /** The ratio of the shortest election timeout to that of the base. */
  private Scale scale() {
    Scale given =
        scale(minElectionTimeout, base.minElectionTimeout())
            .orElseGet(
                () ->
                    Stream.of(
                            scale(heartbeatInterval, base.heartbeatInterval()),
                            scale(rpcTimeout, base.rpcTimeout()),
                            scale(lease, baseLease))
                        .flatMap(Optional::stream)
                        .reduce(Scale.ONE, Scale::larger));
    return scale(Optional.of(Faults.LONGEST), base.maxElectionTimeout())
        .map(given::smaller)
        .orElse(given);
  }

  /** A lease that is shorter in proportion needs more frequent heartbeats. */
  private Scale heartbeatScale(Scale scale) {
    return scale(lease, baseLease).filter(scale::isAtLeast).orElse(scale);
  }

  private static Optional<Scale> scale(Optional<Duration> given, Duration from) {
    return given.filter(to -> isPlausible(to) && isPlausible(from)).map(to -> new Scale(to, from));
  }

  /** A time out of bounds is a fault of its own and must not scale the others. */
  private static boolean isPlausible(Duration time) {
    return Faults.isWithin(time, Faults.SHORTEST);
  }

  /**
   * A ratio kept as two durations, so that scaling rounds only once. It multiplies nanoseconds,
   * because the products of {@link Duration} load {@code BigDecimal}: 13 ms of each start.
   */
  private record Scale(Duration to, Duration from) {

    static final Scale ONE = new Scale(Duration.ofMillis(1), Duration.ofMillis(1));

    private static final BigInteger MAX_NANOS = BigInteger.valueOf(Long.MAX_VALUE);

    boolean isAtLeast(Scale other) {
      return product(to, other.from).compareTo(product(other.to, from)) >= 0;
    }

    Scale larger(Scale other) {
      return isAtLeast(other) ? this : other;
    }

    Scale smaller(Scale other) {
      return isAtLeast(other) ? other : this;
    }

    Duration of(Duration time) {
      return isPlausible(time) && !to.equals(from)
          ? Duration.ofNanos(product(time, to).divide(nanos(from)).min(MAX_NANOS).longValue())
          : time;
    }

    private static BigInteger product(Duration one, Duration other) {
      return nanos(one).multiply(nanos(other));
    }

    private static BigInteger nanos(Duration time) {
      return BigInteger.valueOf(time.toNanos());
    }
  }
}
