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
 *
 * <p>The design lists what replicas assume (design, section 8). Violations are detected as follows:
 *
 * <ul>
 *   <li><b>An answer omits a running process.</b> The start refuses a name that can only return the
 *       caller. {@code minimumFounders} keeps a replica that finds only itself from forming a
 *       cluster. The leader warns of an unlisted member, and of a second cluster in its list.
 *   <li><b>Selectors differ, or match another application.</b> The same checks apply. A process
 *       that its own selector does not match stays out, and logs why.
 *   <li><b>An answer has an address of another application,</b> because the answer or a pod's
 *       record is too old, or because the address was passed back and forth. The leader and the
 *       foreign member then omit each other from their lists, and the member starts again. Two
 *       applications of one replica each stay mixed, which {@code health()} reports. Applications
 *       may also stay mixed while one has exactly 8 or 48 replicas, because its list may be
 *       truncated. If the leader belongs to that application, nothing warns.
 *   <li><b>An address of a fixed list is ambiguous.</b> The start refuses a name with several
 *       addresses, and two spellings of one address. The log names a member that answers in
 *       another's place.
 *   <li><b>Replicas use different address families.</b> A listed address that does not answer
 *       blocks the bootstrap. Two sets of machines without a common family are not detected.
 *   <li><b>A running pod is unlisted.</b> Within 20 s, the leader drops an unlisted member, or
 *       hands over if it is unlisted itself. A sole leader notices a lost label within a second.
 *       Two leaders are active if no voter or successor is listed, or if a sole leader's pod is
 *       deleted, and for up to 20 s if all pods lose their label.
 *   <li><b>A listed process does not answer.</b> A running cluster is not affected, and its leader
 *       warns after two minutes. During an outage, the log and {@code health()} give the address
 *       and the reason.
 *   <li><b>A lookup hangs.</b> It is interrupted and repeated with a warning, first after 5 s and
 *       then after twice as long each time, up to {@code Times.MAX_LOOKUP_TIMEOUT}.
 *   <li><b>The voters share a failure domain.</b> After two minutes, the leader warns if the loss
 *       of one address range or zone, or of any one voter, would leave no majority.
 *   <li><b>A wall clock is wrong.</b> A difference of more than 5 s causes a warning.
 *   <li><b>Not detected:</b> a close that the platform interrupts; a replica with an older kind of
 *       list that starts while its pod is unlisted; and a JVM that caches addresses for longer than
 *       its properties say. A property that is set after the first lookup never lowers the
 *       staleness.
 * </ul>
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
