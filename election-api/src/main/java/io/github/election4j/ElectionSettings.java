/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/**
 * A member's group, timeouts, lease and hand-over, as {@link ElectionBuilder#settings()} returns
 * them. Instances are immutable. To change a setting, call the builder's method for it.
 *
 * <p>Give all members of a cluster the same settings. Differing timeouts and lease durations can
 * cause delays, but do not affect safety, because a voter either commits to the lease duration that
 * the leader's message requests, or refuses the message. In contrast, a single member can allow two
 * active leaders if it uses {@link Activation#WHEN_ELECTED}, or if its {@code maxClockDrift} or
 * {@code refusedMeansDead} is wrong.
 *
 * @param group the name of the cluster; members refuse messages from other groups; 1 to 128 of the
 *     characters {@code A-Z a-z 0-9 . _ : -}, beginning with a letter or a digit
 * @param timing heartbeats and timeouts
 * @param lease the lease that makes leadership exclusive
 * @param minimumQuorum the smallest number of votes that can win or keep leadership, in addition to
 *     the need for a majority; a configuration must have at least this many voters; at least 1
 * @param handOver how a member stops leading
 * @since 0.1
 */
public record ElectionSettings(
    String group, Timing timing, Lease lease, int minimumQuorum, HandOver handOver) {

  /** Creates an instance; no component may be null. */
  public ElectionSettings {
    requireNonNull(group, "group");
    requireNonNull(timing, "timing");
    requireNonNull(lease, "lease");
    requireNonNull(handOver, "handOver");
  }

  /**
   * A member's heartbeat interval and timeouts. Each duration is 1 ms to 1 hour.
   *
   * @param heartbeatInterval the interval between a leader's heartbeats; at most half of {@code
   *     minElectionTimeout}, so that one lost heartbeat does not cause an election
   * @param minElectionTimeout the lower bound of the {@linkplain ElectionBuilder#electionTimeout
   *     election timeout}, which is how long a follower waits without a heartbeat before it starts
   *     an election
   * @param maxElectionTimeout the upper bound of the election timeout; more than {@code
   *     minElectionTimeout}, because each timeout is chosen at random between the two (Raft 5.2)
   * @param rpcTimeout the {@linkplain ElectionBuilder#rpcTimeout usual timeout} of a request; at
   *     most {@code minElectionTimeout}
   * @since 0.1
   */
  public record Timing(
      Duration heartbeatInterval,
      Duration minElectionTimeout,
      Duration maxElectionTimeout,
      Duration rpcTimeout) {

    /**
     * The preset for members in one data centre, on machines that are not overloaded. The heartbeat
     * interval is 50 ms, and the election timeout is 150 to 300 ms, as in the Raft paper (5.6,
     * 9.3). A leader tolerates a delay of about 70 ms. With {@link
     * ElectionBuilder#stretchUpTo(Duration)} the timeouts grow when longer delays occur.
     */
    public static final Timing LOCAL =
        new Timing(
            Duration.ofMillis(50),
            Duration.ofMillis(150),
            Duration.ofMillis(300),
            Duration.ofMillis(150));

    /**
     * The preset for members on shared machines, or with long disk or garbage collection pauses.
     * The heartbeat interval is 150 ms, and the election timeout is 500 to 1,000 ms. A leader
     * tolerates a delay of about 250 ms.
     */
    public static final Timing SHARED =
        new Timing(
            Duration.ofMillis(150),
            Duration.ofMillis(500),
            Duration.ofMillis(1_000),
            Duration.ofMillis(500));

    /**
     * The preset for members in several regions. The heartbeat interval is 500 ms, and the election
     * timeout is 2 to 4 s, which is at least ten round trips of 200 ms. A leader tolerates a delay
     * of about 1.1 s.
     */
    public static final Timing WIDE =
        new Timing(
            Duration.ofMillis(500),
            Duration.ofMillis(2_000),
            Duration.ofMillis(4_000),
            Duration.ofMillis(2_000));

    /** Creates an instance; no component may be null. */
    public Timing {
      requireNonNull(heartbeatInterval, "heartbeatInterval");
      requireNonNull(minElectionTimeout, "minElectionTimeout");
      requireNonNull(maxElectionTimeout, "maxElectionTimeout");
      requireNonNull(rpcTimeout, "rpcTimeout");
    }
  }

  /**
   * The settings for the lease, which makes leadership exclusive. A leader holds the lease while a
   * quorum is committed not to help any other member become active.
   *
   * <p>By enabling {@code refusedMeansDead}, you assert that a refused connection to a member
   * proves that the member's process has terminated. When the voters' connections to the leader are
   * refused, the next leader can then skip the wait for the old lease, and leadership is still
   * exclusive. With the socket transport on a local network, the next leader is typically active
   * within a tenth of a second after a {@code kill -9}, and its jobs do not wait for their old
   * runs. The library cannot verify this assertion. Enable the setting only if all of the following
   * conditions hold for every member:
   *
   * <ul>
   *   <li>The address belongs to the member's own host. No proxy, load balancer, port mapping, NAT
   *       or floating address answers at that address. The address does not move to another host
   *       while the process may still run. A published container port is such a mapping.
   *   <li>No firewall rejects connections with a reset or with "port unreachable". Dropped packets
   *       do no harm.
   *   <li>All of the leader's work runs inside the member's process, and not in child processes,
   *       which may outlive the member.
   *   <li>The transport listens for as long as the member may be active, as {@link
   *       io.github.election4j.spi.Transport#close} requires. The socket transport meets this
   *       condition.
   *   <li>The member does not run on Windows, where a live process with a full backlog also refuses
   *       connections. Between Windows machines whose firewall drops connection attempts, the
   *       setting has no effect.
   * </ul>
   *
   * <p>If one of these conditions does not hold, members may mistake a live leader for a dead one.
   * Two leaders can then be active for up to one lease, and a child process can keep working for
   * longer. Only the fencing token then protects your data. With the socket transport, a member
   * treats a refusal as proof only if its own connection attempt was refused, at an address where
   * it had previously connected to the leader's process. A timeout, a reset or an unreachable host
   * proves nothing.
   *
   * @param promise the {@linkplain ElectionBuilder#lease lease duration}; 1 ms to 1 hour, at most
   *     {@code minElectionTimeout}. The {@linkplain #length() length of the lease} must exceed two
   *     heartbeat intervals, so that one lost heartbeat does not make the lease expire
   * @param maxClockDrift the largest error of any clock's rate, as a fraction: 0.1 is 10%; at least
   *     0, less than 0.5; with the drift {@code d}, the length of the lease is {@code promise * (1
   *     - d) / (1 + d)}
   * @param activation when an elected member becomes active
   * @param refusedMeansDead whether a refused connection to a member proves that the member's
   *     process has terminated
   * @since 0.1
   */
  public record Lease(
      Duration promise, double maxClockDrift, Activation activation, boolean refusedMeansDead) {

    /**
     * Creates lease settings with {@code refusedMeansDead} set to false.
     *
     * @param promise the lease duration
     * @param maxClockDrift the largest error of any clock's rate, as a fraction
     * @param activation when an elected member becomes active
     */
    public Lease(Duration promise, double maxClockDrift, Activation activation) {
      this(promise, maxClockDrift, activation, false);
    }

    /** Creates an instance; no component may be null. */
    public Lease {
      requireNonNull(promise, "promise");
      requireNonNull(activation, "activation");
    }

    /**
     * Returns the length of the lease, measured from the moment at which the leader sent the latest
     * heartbeat that a quorum has acknowledged.
     *
     * @return {@code promise * (1 - d) / (1 + d)}
     */
    public Duration length() {
      return Duration.ofNanos(
          (long) (promise.toNanos() * (1 - maxClockDrift) / (1 + maxClockDrift)));
    }
  }

  /**
   * The settings for hand-overs, closing and admin commands.
   *
   * @param taskGrace how long a hand-over waits for tasks and jobs, including scheduled jobs; the
   *     lease is not released while a task or job is running; 0 to 1 hour, at most two thirds of
   *     {@code closeTimeout}, so that tasks get the whole grace period when the member is closed
   * @param closeTimeout how long {@link Election#close()} may take; 1 ms to 90 minutes. A replica
   *     {@linkplain ElectionBuilder#closeTimeout may take longer}
   * @param onShutdown whether a shutdown hook closes the member when the JVM shuts down
   * @param allowAdmin which callers may send admin commands
   * @since 0.1
   */
  public record HandOver(
      Duration taskGrace, Duration closeTimeout, boolean onShutdown, AllowAdmin allowAdmin) {

    /** Creates an instance; no component may be null. */
    public HandOver {
      requireNonNull(taskGrace, "taskGrace");
      requireNonNull(closeTimeout, "closeTimeout");
      requireNonNull(allowAdmin, "allowAdmin");
    }
  }

  /**
   * The callers that may send admin commands.
   *
   * @since 0.1
   */
  public enum AllowAdmin {
    /**
     * Callers on the same machine may send admin commands. With the socket transport, these are the
     * callers that connect from a loopback address, or from the address to which they connect. A
     * proxy on this machine can therefore make any caller count as local. A custom transport
     * decides which callers count as local.
     */
    LOOPBACK,
    /** No caller may send admin commands. */
    NONE,
    /**
     * Callers with an operator's certificate may send admin commands; a member's certificate is not
     * sufficient. Over a custom transport, with or without TLS, this applies to the callers that
     * the transport identifies as operators.
     */
    TLS
  }
}
