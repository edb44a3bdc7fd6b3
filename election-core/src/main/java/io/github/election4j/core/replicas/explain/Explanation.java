/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.explain;

/**
 * A state of a replica in words. The summary suits a state that is normal for a while, so it must
 * not alarm. The details give causes and remedies, for the health and for a warning. The cause is
 * the part of the details that even the first log line must show.
 *
 * @param awaitsStarts whether the replica only waits for replicas that have not started
 */
public record Explanation(String summary, String cause, String details, boolean awaitsStarts) {

  public static final Explanation NONE = new Explanation("");

  /** Without details. */
  public Explanation(String summary) {
    this(summary, "");
  }

  /** Without a cause. */
  public Explanation(String summary, String details) {
    this(summary, "", details, false);
  }

  public String firstLine() {
    return (summary + " " + cause).strip();
  }

  /** The summary, followed by the details. */
  public String text() {
    return (summary + " " + details).strip();
  }

  Explanation withMoreDetails(String more) {
    return new Explanation(summary, cause, (details + " " + more).strip(), awaitsStarts);
  }

  /** Appends {@code advice} to both {@link #firstLine} and {@link #text}. */
  public Explanation withAdvice(String advice) {
    return new Explanation(summary, (cause + " " + advice).strip(), details, awaitsStarts)
        .withMoreDetails(advice);
  }
}
