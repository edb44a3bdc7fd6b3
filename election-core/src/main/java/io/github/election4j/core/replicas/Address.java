/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What a replica knows of one address, and of the process that it has last met there. */
final class Address {

  /** A report or an inquiry describes the present for this long. */
  private static final long FRESH_NANOS = 2_000_000_000L;

  final Member member;

  /** When the list has last named it. Empty once it has been missing for the staleness. */
  private OptionalLong listedNanos = OptionalLong.empty();

  private boolean inLatestList;

  /** When the first of the answers came that have omitted it since it was last named. */
  private OptionalLong omittedNanos = OptionalLong.empty();

  /** The pods that the latest answer has at this address. */
  private List<ListedPod> pods = List.of();

  /** The latest of the lookups that have named it. */
  private Optional<Lookup> naming = Optional.empty();

  /** The value of {@link #naming} when the latest inquiry was sent. */
  private Optional<Lookup> namingWhenAsked = Optional.empty();

  /** The value of {@link #naming} when the inquiry of {@link #report} was sent. */
  private Optional<Lookup> namingBeforeReport = Optional.empty();

  /** Whether the latest lookup has omitted it. False without a lookup since it is known. */
  private boolean omitted;

  private boolean omittedWhenAsked;
  private boolean omittedBeforeReport;

  private boolean callInFlight;
  private OptionalLong askedNanos = OptionalLong.empty();

  /** What the latest inquiry has said. */
  private Optional<Inquiry> sent = Optional.empty();

  /** Why the latest inquiry that has ended got no report. */
  private Optional<String> failure = Optional.empty();

  /** When the first of the inquiries was sent that have failed since the last report. */
  private long failingSinceNanos;

  private Optional<Report> report = Optional.empty();

  /** When the inquiry of {@link #report} was sent, and when the report came. */
  private long reportAskedNanos;

  private long reportNanos;

  /** When the first report with the identity of {@link #report} came. */
  private long metNanos;

  /** For how long, at least, that process had been here when its latest report came. */
  private long uptimeNanos;

  /** For how long it had had its identity then. */
  private long identityNanos;

  /** When the first of the present reports came that show one identity to be empty. */
  private OptionalLong emptySinceNanos = OptionalLong.empty();

  private Optional<Inquiry> inquiry = Optional.empty();
  private long inquiryNanos;

  Address(Member member) {
    this.member = member;
  }

  String id() {
    return member.id();
  }

  // ---- the list

  void onListed(Lookup lookup, List<ListedPod> podsHere, long nowNanos) {
    pods = podsHere;
    omittedNanos = OptionalLong.empty();
    listedNanos = OptionalLong.of(nowNanos);
    naming = Optional.of(lookup);
    inLatestList = true;
    omitted = false;
  }

  /**
   * A lookup has omitted it, so it is unlisted unless the list has named it after {@code cutNanos}.
   */
  void onOmitted(long cutNanos, long nowNanos) {
    omittedNanos = inLatestList ? OptionalLong.of(nowNanos) : omittedNanos;
    inLatestList = false;
    omitted = true;
    pods = List.of();
    if (listedNanos.isPresent() && listedNanos.getAsLong() - cutNanos <= 0) {
      listedNanos = OptionalLong.empty();
    }
  }

  void forgetListing() {
    pods = List.of();
    inLatestList = false;
    omitted = false;
    naming = Optional.empty();
    listedNanos = OptionalLong.empty();
  }

  /** Whether any lookup within the staleness has named it. */
  boolean isListed() {
    return listedNanos.isPresent();
  }

  boolean isInLatestList() {
    return inLatestList;
  }

  /** Whether the answers have begun to omit it within a time. */
  boolean wasOmittedWithin(long nanos, long nowNanos) {
    return omittedNanos.isPresent() && nowNanos - omittedNanos.getAsLong() < nanos;
  }

  /** Whether the latest answer names the pod of the process that has last reported here. */
  boolean namesPodOfReport() {
    Optional<String> uid = report.flatMap(Report::podUid);
    return pods.stream().anyMatch(pod -> uid.equals(Optional.of(pod.uid())));
  }

  // ---- its reports

  /** Whether no inquiry is in flight, and the last is older than an interval or said otherwise. */
  boolean isDue(Inquiry next, long intervalNanos, long nowNanos) {
    return !callInFlight
        && (nanosSinceAsked(nowNanos) >= intervalNanos || !sent.equals(Optional.of(next)));
  }

  boolean hasCalledSinceAsked() {
    return inquiry.isPresent()
        && (askedNanos.isEmpty() || inquiryNanos - askedNanos.getAsLong() > 0);
  }

  long nanosSinceAsked(long nowNanos) {
    return askedNanos.isPresent() ? nowNanos - askedNanos.getAsLong() : Long.MAX_VALUE;
  }

  boolean hasCallInFlight() {
    return callInFlight;
  }

  void onAsked(Inquiry next, long nowNanos) {
    sent = Optional.of(next);
    namingWhenAsked = naming;
    omittedWhenAsked = omitted;
    callInFlight = true;
    askedNanos = OptionalLong.of(nowNanos);
  }

  /** Lets the next inquiry go at once, although it says nothing new. */
  void askSoon() {
    sent = Optional.empty();
  }

  void onFailure(String reason) {
    callInFlight = false;
    failingSinceNanos = failure.isPresent() ? failingSinceNanos : askedNanos.orElseThrow();
    failure = Optional.of(reason);
  }

  /**
   * Safety: a process counts as empty only after {@code waitNanos}, the bootstrap wait of this
   * replica, because its own wait covers only the staleness of its own list.
   */
  void onReport(Report next, long uptime, long waitNanos, long nowNanos) {
    callInFlight = false;
    failure = Optional.empty();
    if (report.filter(last -> last.identity() == next.identity()).isEmpty()) {
      metNanos = nowNanos;
      emptySinceNanos = OptionalLong.empty();
    }
    identityNanos = next.details().map(ReportDetails::identityNanos).orElse(nowNanos - metNanos);
    if (next.state() != Report.State.EMPTY || identityNanos < waitNanos) {
      emptySinceNanos = OptionalLong.empty();
    } else if (emptySinceNanos.isEmpty()) {
      emptySinceNanos = OptionalLong.of(nowNanos);
    }
    report = Optional.of(next);
    uptimeNanos = Math.max(uptime, nowNanos - metNanos);
    namingBeforeReport = namingWhenAsked;
    omittedBeforeReport = omittedWhenAsked;
    reportAskedNanos = askedNanos.orElse(nowNanos);
    reportNanos = nowNanos;
  }

  /** The lookup that had named this address when the process of the latest report was asked. */
  Optional<Lookup> namingBeforeReport() {
    return namingBeforeReport;
  }

  /** Whether the process of the latest report was asked after a lookup had omitted this address. */
  boolean wasOmittedBeforeReport() {
    return omittedBeforeReport;
  }

  /** When the inquiry of the latest report was sent. */
  long reportAskedNanos() {
    return reportAskedNanos;
  }

  /** When the latest report came. */
  long reportNanos() {
    return reportNanos;
  }

  long uptimeNanos() {
    return uptimeNanos;
  }

  /** For how long the process of the latest report has had its identity, if it still does. */
  long identityNanos(long nowNanos) {
    return identityNanos + (nowNanos - reportNanos);
  }

  /** Whether, by its latest report, its own list names both it and this replica. */
  boolean listsBoth() {
    return report.flatMap(Report::details).filter(ReportDetails::listsBoth).isPresent();
  }

  /** The latest report, however old. */
  Optional<Report> report() {
    return report;
  }

  /** The latest report, if its inquiry was sent after a moment. */
  Optional<Report> reportAfter(long nanos) {
    return reportAskedNanos - nanos > 0 ? report : Optional.empty();
  }

  Optional<Report> freshReport(long nowNanos) {
    return nowNanos - reportNanos < FRESH_NANOS ? report : Optional.empty();
  }

  /** Whether its present process is known to have had no cluster for the bootstrap wait. */
  boolean isEmpty() {
    return emptySinceNanos.isPresent();
  }

  /** Whether a replica that lists pods is still starting after twice a bootstrap wait. */
  boolean lacksOwnPod(long waitNanos) {
    return identityNanos > 2 * waitNanos
        && report
            .filter(last -> last.state() == Report.State.STARTING && last.podUid().isPresent())
            .isPresent();
  }

  boolean wasEmptyAt(long nanos) {
    return isEmpty() && emptySinceNanos.getAsLong() - nanos <= 0;
  }

  /** Why the latest inquiry that has ended got no report, unless an earlier report is fresh. */
  Optional<String> silence(long nowNanos) {
    return freshReport(nowNanos).isEmpty() ? failure : Optional.empty();
  }

  /** Whether all inquiries have failed for a time, and it is still being asked. */
  boolean hasFailedFor(long nanos, long nowNanos) {
    return failure.isPresent()
        && nowNanos - failingSinceNanos >= nanos
        && nanosSinceAsked(nowNanos) < 2 * FRESH_NANOS;
  }

  // ---- its inquiries

  void onInquiry(Inquiry received, long nowNanos) {
    inquiry = Optional.of(received);
    inquiryNanos = nowNanos;
  }

  Optional<Inquiry> freshInquiry(long nowNanos) {
    return nowNanos - inquiryNanos < FRESH_NANOS ? inquiry : Optional.empty();
  }

  /** The fresh inquiry, if the process of the fresh report has sent it. */
  Optional<Inquiry> inquiryOfReporter(long nowNanos) {
    return freshInquiry(nowNanos)
        .filter(
            each ->
                freshReport(nowNanos)
                    .filter(last -> last.identity() == each.identity())
                    .isPresent());
  }

  /** Whether nothing that is known of it can still matter, unless it is a member's address. */
  boolean isUnused(long nowNanos) {
    return !isListed()
        && !callInFlight
        // A new entry would be due at once, and an address that refuses would be asked in a loop.
        && nanosSinceAsked(nowNanos) >= FRESH_NANOS
        && freshInquiry(nowNanos).isEmpty()
        && freshReport(nowNanos).isEmpty();
  }
}
