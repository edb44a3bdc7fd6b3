/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.wire.Configuration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Compares the wall clocks of the replicas, from which a cluster takes its first term (design,
 * section 8 rule 6, Terms keep rising).
 */
final class WallClocks {

  private static final long MILLISECOND = 1_000_000;

  /** Synchronized clocks differ by milliseconds. This much more means that one is not. */
  private static final long MAX_OFFSET_MILLIS = 5_000;

  /** A replica that searches among 100 asks each within this time. */
  private static final long MAX_REPORT_AGE_NANOS = 30_000_000_000L;

  private final AddressBook book;

  WallClocks(AddressBook book) {
    this.book = book;
  }

  /**
   * The median of the founders' clocks. Of two middle ones it is the earlier: a term that is too
   * low ends with its cluster, but a fence remembers one that is too high.
   */
  long medianMillis(Configuration founders, long wallMillis, long nowNanos) {
    List<Long> offsets = new ArrayList<>(List.of(0L));
    book.reporters(founders)
        .forEach(address -> offsetMillis(address, wallMillis, nowNanos).ifPresent(offsets::add));
    offsets.sort(Comparator.naturalOrder());
    return wallMillis + offsets.get((offsets.size() - 1) / 2);
  }

  /** The listed replicas whose clocks have recently differed from this one's. */
  List<Address> differing(long wallMillis, long nowNanos) {
    return book.others()
        .filter(
            address ->
                address.isInLatestList() && nowNanos - address.reportNanos() < MAX_REPORT_AGE_NANOS)
        .filter(
            address ->
                Math.abs(offsetMillis(address, wallMillis, nowNanos).orElse(0)) > MAX_OFFSET_MILLIS)
        .toList();
  }

  static Caution caution(Address differing, long wallMillis, long nowNanos) {
    long offsetMillis = offsetMillis(differing, wallMillis, nowNanos).orElseThrow();
    return new Caution(
        Caution.Kind.CLOCKS_DIFFER,
        "The wall clock of %s is %d s %s this replica's. A new cluster takes its first term from the clocks, and a fence refuses a term that is too low. Synchronize the clocks."
            .formatted(
                differing.member.address(),
                Math.round(Math.abs(offsetMillis) / 1_000.0),
                offsetMillis > 0 ? "ahead of" : "behind"));
  }

  /**
   * How far the clock in an address's latest report is certainly ahead. It was read at some moment
   * of the round trip, so a slow reply is not taken for a wrong clock.
   */
  private static OptionalLong offsetMillis(Address address, long wallMillis, long nowNanos) {
    Optional<ReportDetails> details = address.report().flatMap(Report::details);
    if (details.isEmpty()) {
      return OptionalLong.empty();
    }
    long askedMillis = wallMillis - (nowNanos - address.reportAskedNanos()) / MILLISECOND;
    long receivedMillis = wallMillis - (nowNanos - address.reportNanos()) / MILLISECOND;
    long theirs = details.get().wallMillis();
    return OptionalLong.of(theirs - Math.clamp(theirs, askedMillis, receivedMillis));
  }
}
