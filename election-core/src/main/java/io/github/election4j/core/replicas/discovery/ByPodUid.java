/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.discovery;

import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.Contact;
import io.github.election4j.core.replicas.facts.Inquiry;
import io.github.election4j.core.replicas.facts.ListedPod;
import io.github.election4j.core.replicas.facts.Listing;
import io.github.election4j.core.replicas.facts.LookupFailure;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.Situation;
import io.github.election4j.core.replicas.facts.Times;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The rules for the list of pods (design, section 8 rule 8, Pods). An answer is a consistent read,
 * but its records lag: a pod may run before it is recorded, and keep its record after another pod
 * has got its address. So these rules judge a process by the UID of its pod, which is never reused.
 *
 * <ul>
 *   <li>A replica takes its pod's UID from its token. To take part means to report that it is
 *       empty, to found a cluster or to join one. A member whose pod is no longer in its latest
 *       answer starts again, and stays out. A consistent read covers all pages of the list.
 *   <li>A process without a UID is judged by {@link ByAge}.
 *   <li>While the leader's lookups fail, it admits an applicant whose list includes them both. That
 *       is safe because an applicant takes part only while its own pod is listed, and it has
 *       checked a member's UID.
 *   <li>A pod whose image was never pulled is not listed, and blocks nothing. If its status is
 *       merely late, its process waits until the pod is listed.
 *   <li>A pod in {@code CrashLoopBackOff} is listed, and blocks a bootstrap. Its container may have
 *       restarted since that status was written, and the new process cannot tell its own status
 *       from its predecessor's.
 * </ul>
 */
final class ByPodUid implements ListRules {

  /** A waiting replica's interval is one part in so many of the time that it has waited. */
  private static final int BACKOFF_SHARE = 10;

  private final AddressBook book;
  private final String ownUid;

  /** For absences, and for a process without a UID, as during an update from a DNS name. */
  private final ByAge byAge;

  private Optional<String> ownNode = Optional.empty();
  private Optional<String> ownPodAddress = Optional.empty();

  ByPodUid(ReplicaSettings settings, AddressBook book) {
    this.book = book;
    ownUid = settings.pod().orElseThrow().uid();
    byAge = new ByAge(settings.times(), book, ByAge.Answers.COMPLETE, false);
  }

  /**
   * Safety: this replica's address counts only with its own pod. The record of an ended pod may
   * still have that address, and after its deletion nothing would show this process to the others.
   */
  @Override
  public Optional<Listing> interpret(Listing listing) {
    List<ListedPod> own = listing.ofPod(ownUid).pods();
    ownNode = own.stream().findFirst().map(ListedPod::node).or(() -> ownNode);
    ownPodAddress = own.stream().findFirst().map(ListedPod::address);
    String self = book.self().id();
    boolean hasOwnPod = own.stream().anyMatch(pod -> pod.member().id().equals(self));
    return Optional.of(
        new Listing(
            listing.members().stream()
                .filter(member -> hasOwnPod || !member.id().equals(self))
                .toList(),
            listing.pods()));
  }

  @Override
  public Ownership judge(Contact contact) {
    Ownership ofAge = byAge.judge(contact);
    if (ofAge == Ownership.FOREIGN) {
      return ofAge;
    }
    boolean isOurs =
        podUidOf(contact).isPresent() ? isPodInLatestAnswer(contact) : ofAge == Ownership.OURS;
    return isOurs && mayTakePart() ? Ownership.OURS : Ownership.UNKNOWN;
  }

  private static Optional<String> podUidOf(Contact contact) {
    return contact.report().flatMap(Report::podUid);
  }

  /** Whether the latest answer has an address, and there the pod that has reported, if any. */
  private static boolean isPodInLatestAnswer(Contact contact) {
    return podUidOf(contact)
        .map(uid -> contact.entry().pods().stream().anyMatch(pod -> pod.uid().equals(uid)))
        .orElse(contact.entry().isInLatestAnswer());
  }

  @Override
  public Ownership judgeMember(Contact contact, long sinceNanos) {
    return byAge.judgeMember(contact, sinceNanos);
  }

  /** A pod that is not recorded is in nobody's list, so others could bootstrap beside it. */
  @Override
  public boolean mayTakePart() {
    return book.self().entry().isInLatestAnswer();
  }

  @Override
  public boolean mayFound(Contact contact) {
    return contact.entry().isInLatestAnswer()
        ? isPodInLatestAnswer(contact)
        : judge(contact) == Ownership.OURS;
  }

  @Override
  public boolean mayPropose(Contact contact) {
    return judge(contact) == Ownership.OURS;
  }

  /**
   * While this leader's lookups fail, the applicant's list serves instead. Otherwise a leader that
   * alone has lost the API server, or its permission, would admit nobody.
   */
  @Override
  public boolean mayAdmit(Contact contact) {
    return isPodInLatestAnswer(contact)
        || (book.lookupFailure().isPresent()
            && contact.report().filter(Report::listsBoth).isPresent());
  }

  @Override
  public boolean mayStillRun(Contact contact, long nowNanos) {
    return contact.freshReport(nowNanos).isPresent() && judge(contact) == Ownership.OURS;
  }

  @Override
  public boolean mayBePartial() {
    return false;
  }

  /** The API server refuses the token of a deleted pod. */
  @Override
  public boolean isRefused() {
    return book.lookupFailure()
        .filter(failure -> failure instanceof LookupFailure.Thrown thrown && thrown.isRefusal())
        .isPresent();
  }

  /** A pod asks to join only if its list includes a member, so that list is of this application. */
  @Override
  public boolean isOmittedByApplicant(long nowNanos) {
    return book.lookupFailure().isPresent()
        && book.others()
            .filter(each ->
                each.inquiryOfReporter(nowNanos).filter(Inquiry::wantsMembership).isPresent())
            .anyMatch(applicant -> podUidOf(applicant).isPresent() && !mayAdmit(applicant));
  }

  @Override
  public boolean followsProcesses() {
    return true;
  }

  @Override
  public boolean needsReportOfProposer() {
    return true;
  }

  @Override
  public boolean failsInNormalStart() {
    return false;
  }

  @Override
  public boolean hasPodNames() {
    return true;
  }

  @Override
  public Optional<String> ownNode() {
    return ownNode;
  }

  @Override
  public Optional<String> ownPodAddress() {
    return ownPodAddress;
  }

  /**
   * No cache protects the API server, and each answer grows with the number of pods. So however
   * many replicas wait, together they make about ten requests a second.
   */
  @Override
  public long lookupIntervalNanos(Situation situation, OptionalLong waitingNanos) {
    NodeStatus status = situation.status();
    boolean leads = status.leading().isPresent();
    // Safety: if a sole leader loses its label, its replacement finds no member to call. Only a
    // lookup within the replacement's bootstrap wait keeps the two from leading together.
    if (leads && status.configuration().members().size() == 1) {
      return Times.LOOKUP_INTERVAL;
    }
    long shortestNanos =
        Math.max(
            Times.LOOKUP_INTERVAL, leads ? 0 : book.listSize() * Times.LOOKUP_INTERVAL_PER_POD);
    if (!mayTakePart()) {
      // A new pod's record is usually a second late, and a rollout waits for that pod. So its first
      // intervals only double.
      long sinceFirstNanos = situation.nowNanos() - book.firstAnswerNanos();
      shortestNanos = Math.clamp(sinceFirstNanos / 2, Times.LOOKUP_INTERVAL, shortestNanos);
    }
    if (hasNewCaller(situation.nowNanos())) {
      return shortestNanos;
    }
    if (waitingNanos.isEmpty()) {
      return Times.RESTING_LOOKUP_INTERVAL;
    }
    return Math.max(
        shortestNanos,
        Math.min(waitingNanos.getAsLong() / BACKOFF_SHARE, Times.MAX_WAITING_LOOKUP_INTERVAL));
  }

  /** Whether a process calls, and the latest answer lacks its pod or this replica's. */
  private boolean hasNewCaller(long nowNanos) {
    return book.others()
        .filter(contact -> contact.freshInquiry(nowNanos).isPresent())
        .anyMatch(caller -> !(mayTakePart() && isPodInLatestAnswer(caller)));
  }
}
