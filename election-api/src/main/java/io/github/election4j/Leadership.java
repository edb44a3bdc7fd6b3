/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import java.time.Duration;

/**
 * One period in which this member is the active leader, as passed to its {@linkplain
 * Election#whileLeader tasks}. Thread-safe. After the loss of leadership and after {@link
 * Election#close()} it can still be used, and stays invalid.
 *
 * @since 0.1
 */
public interface Leadership {

  /**
   * Returns the term of this leadership. It is a fencing token: it is higher than the term of every
   * earlier leader of this group. Send it to the systems that the leader writes to, and let them
   * reject a term lower than the highest one seen.
   *
   * <p>Members that keep their votes on disk continue their terms after a restart. {@linkplain
   * ElectionBuilder#replicas(String) Replicas} that form a new cluster take its first term
   * {@linkplain ElectionBuilder#firstTermFromClock from the wall clock}, so their terms keep rising
   * unless that clock is behind the earlier terms. Other members that forget their votes can repeat
   * a term.
   *
   * @return the term, at least 1
   */
  long term();

  /**
   * Returns whether this member is the active leader in this term at this moment. Compares the
   * lease with the monotonic clock during the call. Lock-free; never blocks; never throws. The
   * answer may be out of date a moment later: act at once, and use the term as a fencing token.
   *
   * @return true while the lease is valid; once false, it stays false, and the leadership ends
   */
  boolean isValid();

  /**
   * Returns whether this leadership ends in a hand-over: this member resigns, transfers or closes,
   * and waits for its tasks. The leadership is not valid, but no other member can be active until
   * the tasks have ended. This lasts at most for the task grace; then the lease expires. While the
   * method returns true, an interrupted task may finish its current work, for example flush or
   * commit, and a {@linkplain Election#runJobIfLeader job} should finish soon.
   *
   * <p>After a loss, for example a network failure or a pause of the process, it returns false.
   * Another member may then be active already, and only the fencing token protects your data. With
   * {@link Activation#WHEN_ELECTED} another member may be active in either case.
   *
   * <p>Compares the lease with the monotonic clock during the call. Lock-free; never blocks; never
   * throws.
   *
   * @return false while the leadership is valid, after a loss, and once the lease is released or
   *     has expired
   */
  default boolean isHandingOver() {
    return false;
  }

  /**
   * Returns the remaining lease time, measured by the monotonic clock. A healthy leader renews the
   * lease with every heartbeat. Lock-free; never blocks; never throws.
   *
   * <p>The lease of a sole voter has no end, so the result is decades. It shrinks to an ordinary
   * lease when a second voter is added, and the leader then waits for one lease before it adds a
   * third. If you keep the result as a deadline, read it again in each heartbeat interval.
   *
   * @return zero if it is not valid
   */
  Duration remaining();
}
