/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.explain;

/** A danger that a replica knows of. It is reported for as long as it lasts. */
public record Caution(Kind kind, Explanation explanation) {

  Caution(Kind kind, String message) {
    this(kind, new Explanation(message));
  }

  public String message() {
    return explanation.text();
  }

  /** A replica has at most one caution of each kind at a time. */
  public enum Kind {
    /** The leader's list has omitted a member for the staleness. */
    UNLISTED_MEMBER("unlisted-member"),

    /** A listed replica belongs to another cluster that has a leader. */
    SECOND_CLUSTER("second-cluster"),

    /** The cluster would not survive the crash of a voter. */
    NO_SPARE_VOTER("no-spare-voter"),

    /** The cluster would not survive the loss of one zone, or of one range of addresses. */
    ONE_FAILURE_DOMAIN("one-failure-domain"),

    /** A listed address does not answer, and would block a bootstrap. */
    SILENT_ADDRESS("silent-address"),

    /** The wall clock of another replica differs from this one's. */
    CLOCKS_DIFFER("clocks-differ");

    private final String key;

    Kind(String key) {
      this.key = key;
    }

    /** The name in reports to operators. Scripts depend on it. */
    public String key() {
      return key;
    }

    /** Whether replicas that start or stop one after another cause this caution for a while. */
    public boolean occursInDeployments() {
      return switch (this) {
        case NO_SPARE_VOTER, ONE_FAILURE_DOMAIN, SILENT_ADDRESS -> true;
        case UNLISTED_MEMBER, SECOND_CLUSTER, CLOCKS_DIFFER -> false;
      };
    }
  }
}
