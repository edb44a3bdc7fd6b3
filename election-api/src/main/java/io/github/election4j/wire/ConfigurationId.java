/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

/**
 * The id of a configuration, which consists of a term and a version.
 *
 * <p>Configurations are totally ordered by this pair, term first (Schultz et al., <em>Design and
 * Analysis of a Logless Dynamic Reconfiguration Protocol</em>, section 3).
 *
 * @param term the term of the leader that wrote the configuration. A newly elected leader rewrites
 *     the configuration with its own term. The term is 0 in {@link #NONE} and {@link #FIRST}, and a
 *     recovery sets a term in which no member has led
 * @param version a number that a leader increases with each change that it makes to the members. A
 *     recovery resets the version to 2, or raises it by 2 if the new members include a witness
 * @since 0.1
 */
public record ConfigurationId(long term, long version) implements Comparable<ConfigurationId> {

  /** The id of the empty configuration of a joining member. This id is older than any other id. */
  public static final ConfigurationId NONE = new ConfigurationId(0, 0);

  /**
   * The id of the configuration with which the initial members bootstrap a cluster. A recovered
   * cluster starts with a higher id.
   */
  public static final ConfigurationId FIRST = new ConfigurationId(0, 1);

  /** Creates an instance, and checks that each component is within its bounds. */
  public ConfigurationId {
    WireLimits.requireTerm(term);
    WireLimits.requireRange("configuration version", version, 0, WireLimits.MAX_TERM);
  }

  /**
   * Compares all components. Implemented explicitly, because a record's generated method is slow on
   * its first call.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof ConfigurationId id && term == id.term && version == id.version;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(term) * 31 + Long.hashCode(version);
  }

  @Override
  public int compareTo(ConfigurationId other) {
    int byTerm = Long.compare(term, other.term);
    return byTerm != 0 ? byTerm : Long.compare(version, other.version);
  }

  /**
   * Returns whether this id belongs to a newer configuration than the given id.
   *
   * @param other the id to compare with
   * @return true if this id is strictly greater
   */
  public boolean isNewerThan(ConfigurationId other) {
    return compareTo(other) > 0;
  }

  /** Returns this id in the form {@code term.version}. */
  @Override
  public String toString() {
    return term + "." + version;
  }
}
