/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

/**
 * Determines when an elected member becomes the active leader.
 *
 * <p>A candidate is elected as soon as it has enough votes. However, voters may still be committed
 * to the previous leader's lease, which means that they do not help any other member become active
 * until the lease duration has passed. {@link #WHEN_EXCLUSIVE} waits for these commitments to
 * expire, and is the recommended choice. {@link #WHEN_ELECTED} avoids the wait, but is safe only if
 * every system that the leader writes to rejects an old term.
 *
 * @since 0.1
 */
public enum Activation {
  /**
   * At most one member of a cluster is active at a time. This is the default. The new leader does
   * not become active while a member that voted for it is still committed to another member's
   * lease. The guarantee has these conditions:
   *
   * <ul>
   *   <li>All members use this mode, and the rate of every clock is within the configured drift.
   *   <li>The members form one cluster. Initial members that have lost their state directories can
   *       form a second cluster, and a mistaken {@linkplain ElectionRecovery recovery} can split a
   *       cluster.
   *   <li>The conditions of {@link ElectionBuilder#replicas(String)}, {@link
   *       ElectionBuilder#volatileVotes()} and {@link ElectionBuilder#refusedMeansDead} hold, if
   *       you use them.
   * </ul>
   *
   * <p>After a crash, the new leader waits for up to the previous leader's lease duration, which
   * may have been {@linkplain ElectionBuilder#stretchUpTo(java.time.Duration) stretched}. After a
   * hand-over that released the lease, it normally does not wait. However, a persistent member that
   * has just restarted keeps its earlier commitment for one more lease duration. The new leader
   * waits for that commitment if it is that member or has that member's vote.
   */
  WHEN_EXCLUSIVE,
  /**
   * The new leader becomes active without waiting for the previous leader's lease. Each term has at
   * most one leader, and terms increase, within one cluster that does not use {@link
   * ElectionBuilder#volatileVotes()}. However, an earlier leader that has not yet noticed that it
   * was replaced may be active at the same time, for at most the length of a lease. Only the term,
   * used as a fencing token, protects against the earlier leader's writes.
   */
  WHEN_ELECTED
}
