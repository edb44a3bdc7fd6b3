/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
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
  private boolean callInFlight;
  private OptionalLong askedNanos = OptionalLong.empty();
  private Optional<Report> report = Optional.empty();

  /** When the inquiry of {@link #report} was sent, and when the report came. */
  private long reportAskedNanos;

  private long reportNanos;

  /** When the first of the present reports came that say {@code EMPTY} with one identity. */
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

  void onListed(long nowNanos) {
    listedNanos = OptionalLong.of(nowNanos);
    inLatestList = true;
  }

  /**
   * A lookup has omitted it, so it is unlisted unless the list has named it after {@code cutNanos}.
   */
  void onOmitted(long cutNanos) {
    inLatestList = false;
    if (listedNanos.isPresent() && listedNanos.getAsLong() - cutNanos <= 0) {
      listedNanos = OptionalLong.empty();
    }
  }

  /** Whether any lookup within the staleness has named it. */
  boolean isListed() {
    return listedNanos.isPresent();
  }

  boolean isInLatestList() {
    return inLatestList;
  }

  // ---- its reports

  /**
   * Whether no inquiry is in flight, and the last is older than an interval or than its own call.
   */
  boolean isDue(long intervalNanos, boolean whenCalled, long nowNanos) {
    return !callInFlight
        && (askedNanos.isEmpty()
            || nowNanos - askedNanos.getAsLong() >= intervalNanos
            || (whenCalled && inquiry.isPresent() && inquiryNanos - askedNanos.getAsLong() > 0));
  }

  long nanosSinceAsked(long nowNanos) {
    return askedNanos.isPresent() ? nowNanos - askedNanos.getAsLong() : Long.MAX_VALUE;
  }

  boolean hasCallInFlight() {
    return callInFlight;
  }

  void onAsked(long nowNanos) {
    callInFlight = true;
    askedNanos = OptionalLong.of(nowNanos);
  }

  /** Lets the next inquiry go at once, because this replica has something new to say. */
  void askSoon() {
    if (!callInFlight) {
      askedNanos = OptionalLong.empty();
    }
  }

  /** The inquiry in flight has ended, with or without a report. */
  void onResult(Optional<Report> result, long nowNanos) {
    callInFlight = false;
    if (result.isEmpty()) {
      return;
    }
    Report next = result.get();
    boolean sameProcess = report.isPresent() && report.get().identity() == next.identity();
    if (next.state() != Report.State.EMPTY) {
      emptySinceNanos = OptionalLong.empty();
    } else if (!sameProcess || emptySinceNanos.isEmpty()) {
      emptySinceNanos = OptionalLong.of(nowNanos);
    }
    report = result;
    reportAskedNanos = askedNanos.orElse(nowNanos);
    reportNanos = nowNanos;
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

  /** Whether its present process had reported {@code EMPTY} by a moment. */
  boolean wasEmptyAt(long nanos) {
    return emptySinceNanos.isPresent() && emptySinceNanos.getAsLong() - nanos <= 0;
  }

  /** Whether the latest inquiry that has ended got no report. */
  boolean isSilent(long nowNanos) {
    return askedNanos.isPresent()
        && freshReport(nowNanos).isEmpty()
        && (report.isEmpty() || reportAskedNanos != askedNanos.getAsLong());
  }

  // ---- its inquiries

  void onInquiry(Inquiry received, long nowNanos) {
    inquiry = Optional.of(received);
    inquiryNanos = nowNanos;
  }

  Optional<Inquiry> freshInquiry(long nowNanos) {
    return nowNanos - inquiryNanos < FRESH_NANOS ? inquiry : Optional.empty();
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
