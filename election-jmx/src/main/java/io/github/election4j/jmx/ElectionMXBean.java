/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jmx;

import java.util.List;
import java.util.Map;

/**
 * The management interface of a member, with its state, its counters and its admin commands. The
 * bean is registered soon after the start of the member, and unregistered when {@code close()} of
 * the member returns. Its name is
 *
 * <pre>io.github.election4j:type=Election,group=GROUP,member=ID</pre>
 *
 * <p>A value that contains a colon is quoted. A second member with the same group and id in one
 * JVM, for example in tests, also has {@code instance=2}. A replica that moves to another address
 * keeps the name with its first id.
 *
 * <p>Each attribute has the current value at the moment of reading. Durations are in seconds. A
 * string attribute whose value is unknown is empty.
 *
 * <p><b>Notifications.</b> The bean emits {@value #GAINED} when the member becomes the active
 * leader, and {@value #LOST} once when it loses the leadership. The message is human-readable; the
 * user data is the term, a {@code Long}.
 *
 * <p><b>Admin commands.</b> Every client of the MBean server may invoke the operations; {@code
 * allowAdmin} does not apply here. The operations block until they are carried out, for ten seconds
 * at most. If an operation fails, it throws {@link IllegalStateException} with the reason.
 *
 * @since 0.1
 */
public interface ElectionMXBean {

  /** The type of the notification that the member became the active leader. */
  String GAINED = "io.github.election4j.leadership.gained";

  /** The type of the notification that the member stopped being the active leader. */
  String LOST = "io.github.election4j.leadership.lost";

  /**
   * Returns the name of the cluster.
   *
   * @return never null
   */
  String getGroup();

  /**
   * Returns the id of the member.
   *
   * @return never null
   */
  String getMember();

  /**
   * Returns the role of the member.
   *
   * @return the name of one of the roles, such as {@code FOLLOWER}
   */
  String getRole();

  /**
   * Returns the term of the member.
   *
   * @return at least 0
   */
  long getTerm();

  /**
   * Returns the leader that the member knows.
   *
   * @return the leader's id, or an empty string if no leader is known
   */
  String getLeader();

  /**
   * Returns whether the member is the active leader.
   *
   * @return true for one member of a cluster at most
   */
  boolean isActive();

  /**
   * Returns whether the member is live: see {@link io.github.election4j.ElectionHealth}.
   *
   * @return false only if the member must be restarted
   */
  boolean isLive();

  /**
   * Returns whether the member is the active leader, or knows a leader.
   *
   * @return true if the member is ready; false during each election, for example
   */
  boolean isReady();

  /**
   * Returns whether the member may lead at present: see {@link
   * io.github.election4j.Election#isEligible()}.
   *
   * @return true if the member may lead; otherwise {@link #getHealth()} gives the reason
   */
  default boolean isEligible() {
    return true;
  }

  /**
   * Returns the state of the member in words, with the reason if it is not eligible.
   *
   * @return human-readable text
   */
  default String getHealth() {
    return "";
  }

  /**
   * Returns this member's remaining lease time.
   *
   * @return seconds; 0 if the member holds no lease
   */
  double getLeaseRemaining();

  /**
   * Returns the shortest remaining lease time at any renewal, in the latest leadership of this
   * member. A further delay of this length would have ended the leadership.
   *
   * @return seconds; NaN if no lease was renewed yet
   */
  double getLeaseMargin();

  /**
   * Returns the time between two heartbeats of this member as the leader.
   *
   * @return seconds; NaN if the value is unknown
   */
  default double getHeartbeatInterval() {
    return Double.NaN;
  }

  /**
   * Returns the minimum election timeout in effect: see {@link
   * io.github.election4j.Election#timing()}.
   *
   * @return seconds; NaN if the value is unknown
   */
  default double getMinElectionTimeout() {
    return Double.NaN;
  }

  /**
   * Returns the maximum election timeout in effect.
   *
   * @return seconds; NaN if the value is unknown
   */
  default double getMaxElectionTimeout() {
    return Double.NaN;
  }

  /**
   * Returns the RPC timeout in effect.
   *
   * @return seconds; NaN if the value is unknown
   */
  default double getRpcTimeout() {
    return Double.NaN;
  }

  /**
   * Returns how many more voters must answer before a leader can be elected.
   *
   * @return 0 while a leader is known
   */
  int getMissingVoters();

  /**
   * Returns why the member has no leader, or why the leader does not reach it, and what to do.
   *
   * @return an empty string if there is no problem
   */
  String getDiagnosis();

  /**
   * Returns why the member has failed, and what to do.
   *
   * @return an empty string if the member has not failed
   */
  String getFailure();

  /**
   * Returns the configuration that is in effect at this member.
   *
   * @return the id of the configuration, as {@code term.version}
   */
  String getConfiguration();

  /**
   * Returns the members of the cluster.
   *
   * @return the ids of the members, in order
   */
  List<String> getMembers();

  /**
   * Returns the counters of the member since its start, as returned by {@link
   * io.github.election4j.NamedCounters#byPath()}, such as {@code heartbeats.sent} and {@code
   * elections.lost.TIMED_OUT}. The map has no entry for a kind that has not occurred.
   *
   * @return counts, and times in seconds
   */
  Map<String, Double> getCounters();

  /**
   * Makes this leader hand over to the best successor.
   *
   * @return the id of the next leader
   */
  String resign();

  /**
   * Makes this leader hand over to the given member.
   *
   * @param successor the id of that member
   * @return the same id, once it leads
   */
  String transferTo(String successor);
}
