/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.discovery;

import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.Listing;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Situation;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Everything that depends on the kind of list. Applications may share a group, and a platform gives
 * the address of one application's process to another's next. So a listed address alone does not
 * say whose process answers there: {@link #judge} does.
 */
public sealed interface ListRules permits ByAge, ByPodUid {

  static ListRules of(ReplicaSettings settings, AddressBook book) {
    return switch (settings.source()) {
      case FIXED_LIST -> new ByAge(settings.times(), book, ByAge.Answers.FIXED, false);
      case DNS_NAME, SUPPLIER ->
          new ByAge(
              settings.times(), book, ByAge.Answers.MAY_BE_TRUNCATED, settings.guessedAddress());
      case PODS -> new ByPodUid(settings, book);
    };
  }

  /**
   * Notes what the result of a lookup says about this replica, and returns the addresses that
   * count. Empty if the lookup counts as failed.
   */
  Optional<Listing> interpret(Listing listing);

  // ---- the verdict

  /** Judges the process of an address's latest report. */
  Ownership judge(Contact contact);

  /**
   * Judges a member without a report, which has been at its address since a moment.
   *
   * @return never {@link Ownership#OURS}, which needs a report
   */
  Ownership judgeMember(Contact contact, long sinceNanos);

  /** Whether a process is ours, and the latest answer still includes its address. */
  default boolean isOursAndInLatestAnswer(Contact contact) {
    return contact.entry().isInLatestAnswer() && judge(contact) == Ownership.OURS;
  }

  // ---- what a process may do. Safety: a wrong yes can give an application two clusters.

  /** Whether this replica may found or join a cluster, and stay in one. */
  boolean mayTakePart();

  /** Whether the process at an address that a bootstrap needs may be a founder. */
  boolean mayFound(Contact contact);

  /** Whether this replica may take a first configuration from a process. */
  boolean mayPropose(Contact contact);

  /** Whether a leader may admit a process that has reported, and asks to join. */
  boolean mayAdmit(Contact contact);

  // ---- what must be feared. Safety: here a wrong no can do that.

  /** Whether a process of ours may still run at an address that only recent answers include. */
  boolean mayStillRun(Contact contact, long nowNanos);

  /** Whether an answer may lack running processes, although the design assumes that it does not. */
  boolean mayBePartial();

  /** Whether the list refuses this replica, as it would if it had dropped this replica. */
  boolean isRefused();

  /** Whether lookups fail, and the list of a process that asks to join omits this replica. */
  boolean isOmittedByApplicant(long nowNanos);

  // ---- properties of the list

  /** Whether the list adds and drops addresses as processes start and end. */
  boolean followsProcesses();

  /** Whether {@link #mayPropose} needs a report, so that a founder must call the proposer. */
  boolean needsReportOfProposer();

  /**
   * Whether lookups fail in a normal start, so that only a lookup that hangs deserves a warning.
   */
  boolean failsInNormalStart();

  /** Whether answers have the names of pods, which a voter looks up for its messages. */
  boolean hasPodNames();

  /** The node of this replica's pod, once an answer has included that pod. */
  default Optional<String> ownNode() {
    return Optional.empty();
  }

  /** The address of this replica's pod in the latest answer, which may not be this replica's. */
  default Optional<String> ownPodAddress() {
    return Optional.empty();
  }

  /**
   * The time between two lookups.
   *
   * @param waitingNanos for how long this replica has waited for another answer; empty if it leads,
   *     and the answer agrees with its members
   */
  long lookupIntervalNanos(Situation situation, OptionalLong waitingNanos);
}
