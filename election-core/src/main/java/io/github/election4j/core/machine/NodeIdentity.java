/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Member;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.wire.VoteRecord;
import java.util.Optional;

/**
 * Describes the local member at its start. A node without a vote record starts with {@code
 * incarnationHint} and {@code identityHint}. A node with a record keeps the stored identity.
 *
 * @param identityHint a random number, which also chooses the step of {@link #incarnationAfter}
 * @param commands builds the {@code election members} commands of warnings. Those commands do not
 *     apply to replicas, so a replica always has the commands of the default group
 * @param storage the name that warnings use for the location of the vote record, such as "state
 *     directory"
 * @param replica whether this member is a replica (design, section 8)
 * @param firstTermFromClock whether a new cluster derives its first term from the wall clock
 */
public record NodeIdentity(
    Member self,
    AdvisedCommands commands,
    long incarnationHint,
    long identityHint,
    String storage,
    boolean replica,
    boolean firstTermFromClock) {

  /**
   * Every incarnation up to this bound is accepted as plausible, because a peer may use its wall
   * clock in milliseconds as its incarnation, as replicas do. A forged incarnation of this size
   * uses up only one part in two million of the range.
   */
  static final long MAX_CLOCK_INCARNATION = 1L << 42;

  /**
   * A restart raises the incarnation by at least this step, and by less than twice this step. So
   * any two restarts exceed any single restart, and a copy that has missed two starts stays older.
   */
  private static final long MIN_STEP = 1L << 14;

  private static final AdvisedCommands DEFAULT_COMMANDS = new AdvisedCommands("default");

  public NodeIdentity(Member self, long incarnationHint, long identityHint) {
    this(self, DEFAULT_COMMANDS, incarnationHint, identityHint, "state directory", false, false);
  }

  /**
   * Returns the incarnation with which the node starts, given the stored vote record. Safety: the
   * step is random, because peers cannot tell two copies of a state directory apart if both start
   * with the same incarnation (design, section 5 rule 14, Two processes with one id).
   */
  public long incarnationAfter(Optional<VoteRecord> loaded) {
    long step = MIN_STEP + Math.floorMod(identityHint, MIN_STEP);
    return loaded.map(record -> record.incarnation() + step).orElse(incarnationHint);
  }

  /**
   * Returns the record to start from if the save after {@code record} may be lost. Peers may know
   * the incarnation in that save, and would refuse the member if its next start drew a smaller
   * step.
   */
  public static VoteRecord afterLostSave(VoteRecord record) {
    return new VoteRecord(
        record.ballot(),
        record.configuration(),
        record.longestPromiseNanos(),
        record.incarnation() + MIN_STEP,
        record.identity());
  }

  public NodeIdentity withWording(AdvisedCommands advised, String storageName) {
    return new NodeIdentity(
        self, advised, incarnationHint, identityHint, storageName, replica, firstTermFromClock);
  }

  public NodeIdentity withFirstTermFromClock(boolean enabled) {
    return new NodeIdentity(
        self, commands, incarnationHint, identityHint, storage, replica, enabled);
  }

  /**
   * Creates the identity of a replica that starts at {@code wallMillis}, which becomes its
   * incarnation. A replica's incarnation only tells the transports of its peers that the previous
   * process at its address has ended. If the clock was set back, the peers merely notice that
   * later.
   */
  public static NodeIdentity ofReplica(Member self, long wallMillis, long secret) {
    long incarnation = Math.clamp(wallMillis, 1, MAX_CLOCK_INCARNATION);
    return new NodeIdentity(
        self, DEFAULT_COMMANDS, incarnation, identityOf(secret), "memory", true, true);
  }

  /**
   * Turns a random {@code secret} into an identity. Setting the sign bit ensures that the identity
   * never equals a reserved constant of {@code ConfigurationMember}.
   */
  public static long identityOf(long secret) {
    return secret | Long.MIN_VALUE;
  }
}
