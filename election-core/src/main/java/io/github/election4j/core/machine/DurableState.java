/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecord.Ballot;
import io.github.election4j.wire.WireLimits;
import java.util.Optional;

/**
 * The state that survives a crash: the ballot, the configuration and the longest promise. For each
 * part, this class tracks how many writes must still complete until the part is durable. {@link
 * Outbox} uses these counts to delay effects. Only one write is in flight at a time, and all
 * changes made meanwhile go into the next write.
 */
final class DurableState {

  /**
   * A selection of the vote record's parts, such as the parts that must be durable before an effect
   * is emitted.
   */
  record Parts(boolean ballot, boolean configuration, boolean promise) {

    static final Parts NONE = new Parts(false, false, false);
    static final Parts BALLOT = new Parts(true, false, false);
    static final Parts CONFIGURATION = new Parts(false, true, false);
    static final Parts BALLOT_AND_CONFIGURATION = new Parts(true, true, false);
    static final Parts BALLOT_AND_PROMISE = new Parts(true, false, true);
    static final Parts ALL = new Parts(true, true, true);
  }

  private Sender sender;
  private Ballot ballot;
  private Configuration configuration;
  private Optional<Configuration> staged = Optional.empty();
  private long longestPromiseNanos;

  private VoteRecord durable;
  private Optional<VoteRecord> inFlight = Optional.empty();

  /**
   * How many writes must complete until the latest change of the ballot is durable: 0, 1 or 2.
   * {@link #configurationWrites} is the same count for the configuration.
   */
  private int ballotWrites = 1;

  private int configurationWrites = 1;

  /**
   * The length of the most recent promise. An effect that depends on {@link Parts#promise} waits
   * until at least this length is on disk.
   */
  private long latestPromiseNanos;

  /** Whether there is anything to write, even if no effect waits for it. */
  private boolean dirty = true;

  DurableState(Sender sender, VoteRecord loaded) {
    this.sender = sender;
    this.ballot = loaded.ballot();
    this.configuration = loaded.configuration();
    this.longestPromiseNanos = loaded.longestPromiseNanos();
    this.durable = loaded;
  }

  Sender sender() {
    return sender;
  }

  Ballot ballot() {
    return ballot;
  }

  Configuration configuration() {
    return configuration;
  }

  /**
   * Whether the leader has staged a new configuration, which takes effect only once it is durable.
   */
  boolean isStaging() {
    return staged.isPresent();
  }

  long longestPromiseNanos() {
    return longestPromiseNanos;
  }

  /** Whether a write has begun and not ended. */
  boolean isWriting() {
    return inFlight.isPresent();
  }

  /** Returns the last vote record known to be durable. */
  VoteRecord durable() {
    return durable;
  }

  // ---- changes

  void vote(long term, Optional<String> vote) {
    Invariants.check(
        term > ballot.term() && term <= WireLimits.MAX_TERM,
        "term %d cannot follow term %d; expected a higher one up to %d",
        term,
        ballot.term(),
        WireLimits.MAX_TERM);
    ballot = new Ballot(term, vote);
    ballotWrites = nextWrite();
  }

  void configure(Configuration newer) {
    checkNewer(newer);
    configuration = newer;
    staged = staged.filter(waiting -> waiting.id().isNewerThan(newer.id()));
    configurationWrites = nextWrite();
  }

  /**
   * Replaces the first configuration with {@code other}. No leader has been elected with either
   * configuration, so nothing is rolled back (design, section 5 rule 16, Founders that find each
   * other).
   */
  void replaceFirst(Configuration other) {
    Invariants.check(
        !configuration.id().isNewerThan(ConfigurationId.FIRST)
            && !other.id().isNewerThan(ConfigurationId.FIRST)
            && staged.isEmpty(),
        "configuration %s cannot be replaced by %s; expected two that nobody has led with",
        configuration.id(),
        other.id());
    configuration = other;
    configurationWrites = nextWrite();
  }

  private void checkNewer(Configuration newer) {
    Invariants.check(
        BootstrapState.isOutdated(configuration, newer),
        "configuration %s cannot follow %s; expected a newer one",
        newer.id(),
        configuration.id());
    Invariants.check(
        newer.id().term() <= ballot.term(),
        "configuration %s is ahead of term %d",
        newer.id(),
        ballot.term());
  }

  /** Schedules the write of a configuration that takes effect only once it is durable. */
  void stage(Configuration newer) {
    checkNewer(newer);
    staged = Optional.of(newer);
    configurationWrites = nextWrite();
  }

  /**
   * Makes the staged configuration the current configuration if it is durable, and returns whether
   * it did.
   */
  boolean applyStaged() {
    boolean ready = staged.filter(durable.configuration()::equals).isPresent();
    if (ready) {
      configuration = staged.orElseThrow();
      staged = Optional.empty();
    }
    return ready;
  }

  /**
   * Drops the staged configuration after the leader has stepped down, unless the write has already
   * begun. In that case a restart may load the configuration, so it must still take effect.
   */
  void dropStagedUnlessInFlight() {
    boolean begun = staged.equals(inFlight.map(VoteRecord::configuration));
    if (!begun) {
      staged = Optional.empty();
    }
  }

  /**
   * Makes sure that the vote record covers a promise of {@code promiseNanos}. If the recorded
   * length is shorter, it is raised to {@code storedNanos}, which must be at least {@code
   * promiseNanos}.
   */
  void raiseLongestPromise(long promiseNanos, long storedNanos) {
    latestPromiseNanos = promiseNanos;
    if (promiseNanos > longestPromiseNanos) {
      longestPromiseNanos = storedNanos;
      dirty = true;
    }
  }

  /**
   * Lowers the stored promise length after all longer promises have expired. No effect waits for
   * this write.
   */
  void lowerLongestPromise(long promiseNanos) {
    if (promiseNanos < longestPromiseNanos) {
      longestPromiseNanos = promiseNanos;
      dirty = true;
    }
  }

  /** Makes this node a new member, with the given identity and no configuration. */
  void restart(long identity) {
    sender = new Sender(sender.id(), sender.incarnation(), identity, sender.priority());
    configuration = Configuration.NONE;
    staged = Optional.empty();
    configurationWrites = nextWrite();
    ballotWrites = nextWrite();
  }

  /**
   * Sets the id and the incarnation of a new process. The caller must then call {@link #restart}.
   */
  void rename(String id, long incarnation) {
    sender = new Sender(id, incarnation, sender.identity(), sender.priority());
  }

  void setIncarnation(long incarnation) {
    sender = new Sender(sender.id(), incarnation, sender.identity(), sender.priority());
    ballotWrites = nextWrite();
  }

  /**
   * Marks the record unsaved, and returns how many writes must end until a change made now is
   * durable. A write in flight does not contain the change.
   */
  private int nextWrite() {
    dirty = true;
    return inFlight.isPresent() ? 2 : 1;
  }

  // ---- writes

  /** How many writes must end until these parts are durable; 0 if they are. */
  int writesUntil(Parts parts) {
    int ballotOnly = parts.ballot ? ballotWrites : 0;
    int withConfiguration = Math.max(ballotOnly, parts.configuration ? configurationWrites : 0);
    return Math.max(withConfiguration, parts.promise ? promiseWrites() : 0);
  }

  /**
   * Returns how many writes must complete until the disk covers the latest promise. A promise that
   * is already covered does not wait for the write of a longer promise. So a slow disk only delays
   * the lengthening of promises, and does not cause a lease to expire.
   */
  private int promiseWrites() {
    if (inFlight.isPresent() && latestPromiseNanos > inFlight.get().longestPromiseNanos()) {
      return 2;
    }
    return latestPromiseNanos > durable.longestPromiseNanos() ? 1 : 0;
  }

  /** Returns the longest promise length that is on disk and that no pending write will lower. */
  long durablePromiseNanos() {
    long written = inFlight.orElse(durable).longestPromiseNanos();
    return Math.min(longestPromiseNanos, Math.min(written, durable.longestPromiseNanos()));
  }

  /** The record to write now, if something has changed and no write is under way. */
  Optional<VoteRecord> beginWrite() {
    if (!dirty || inFlight.isPresent()) {
      return Optional.empty();
    }
    inFlight = Optional.of(record());
    dirty = false;
    return inFlight;
  }

  /**
   * Records that the write in flight has completed. Returns whether that write has made the latest
   * ballot durable.
   */
  boolean endWrite() {
    Invariants.check(inFlight.isPresent(), "a record is durable, and none was being written");
    durable = inFlight.orElseThrow();
    inFlight = Optional.empty();
    boolean ballotIsNew = ballotWrites == 1;
    ballotWrites = Math.max(0, ballotWrites - 1);
    configurationWrites = Math.max(0, configurationWrites - 1);
    return ballotIsNew;
  }

  /** Forgets all changes that are not durable. No other member has seen them. */
  void rollBack() {
    ballot = durable.ballot();
    configuration = durable.configuration();
    staged = Optional.empty();
    inFlight = Optional.empty();
    ballotWrites = 0;
    configurationWrites = 0;
    latestPromiseNanos = 0;
    dirty = false;
  }

  private VoteRecord record() {
    return new VoteRecord(
        ballot,
        staged.orElse(configuration),
        longestPromiseNanos,
        sender.incarnation(),
        sender.identity());
  }
}
