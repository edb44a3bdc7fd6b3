/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Member;

/**
 * This member, with its initial incarnation and identity. A stored identity wins over the hint, and
 * the incarnation is always above the stored one.
 *
 * @param storage what warnings call the place of the record
 * @param replica whether this is a replica (design, section 8)
 * @param firstTermFromClock whether a new cluster begins at a term from the wall clock
 */
public record NodeIdentity(
    Member self,
    long incarnationHint,
    long identityHint,
    String storage,
    boolean replica,
    boolean firstTermFromClock) {

  /**
   * Any incarnation up to this one is accepted, because the first release used a clock in
   * milliseconds. A forged one uses up only one part in two million of the range.
   */
  static final long MAX_CLOCK_INCARNATION = 1L << 42;

  public NodeIdentity(Member self, long incarnationHint, long identityHint) {
    this(self, incarnationHint, identityHint, "state directory", false, false);
  }

  public NodeIdentity withStorage(String newStorage) {
    return new NodeIdentity(
        self, incarnationHint, identityHint, newStorage, replica, firstTermFromClock);
  }

  public NodeIdentity withFirstTermFromClock(boolean enabled) {
    return new NodeIdentity(self, incarnationHint, identityHint, storage, replica, enabled);
  }

  /**
   * A replica that starts at this time. Its incarnation only tells the transports of its peers that
   * the process before it has ended, so a clock that was set back delays that evidence and harms
   * nothing.
   */
  public static NodeIdentity ofReplica(Member self, long wallMillis, long secret) {
    long incarnation = Math.clamp(wallMillis, 1, MAX_CLOCK_INCARNATION);
    return new NodeIdentity(self, incarnation, identityOf(secret), "memory", true, true);
  }

  /**
   * The sign bit keeps a random identity apart from the constants of {@code ConfigurationMember}.
   */
  public static long identityOf(long secret) {
    return secret | Long.MIN_VALUE;
  }
}
