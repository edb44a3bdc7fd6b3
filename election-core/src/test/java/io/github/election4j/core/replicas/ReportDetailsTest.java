/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.ReportDetails;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.LeaderHint;
import io.github.election4j.wire.Sender;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The encoding of ReportDetails")
class ReportDetailsTest {

  @ParameterizedTest
  @CsvSource({
    "9000.80.1.77,",
    "9000.80.3.77,",
    "9000.80.67.77,",
    "9000.80.3.77..more,",
    "9000.80.3.77.6f1c-0a, 6f1c-0a",
    "9000.80.3.77.6f1c-0a.more.fields, 6f1c-0a"
  })
  @DisplayName(
      "ReportDetails.decode() parses the documented format, and ignores fields and flags that"
          + " a later release adds")
  void areRead(String text, String podUid) {
    ReportDetails details =
        new ReportDetails(9_000_000_000L, 80_000_000, 1_234, true, 77, Optional.ofNullable(podUid));
    assertEquals(Optional.of(details), ReportDetails.decode(new LeaderHint(1_234, text)));
    assertEquals(
        new LeaderHint(1_234, "9000.80.1.77" + (podUid == null ? "" : "." + podUid)),
        details.encode());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "1.2", "1.-2.0.0", "9999999999999.0.0.0"})
  @DisplayName("ReportDetails.decode() returns an empty Optional for a malformed string")
  void areAbsent(String text) {
    assertEquals(Optional.empty(), ReportDetails.decode(new LeaderHint(1, text)));
  }

  @Test
  @DisplayName("A reply without details is no report, so it never counts as consent to a bootstrap")
  void areRequired() {
    ReportDetails details = new ReportDetails(0, 0, 0, true, 0, Optional.empty());
    Report report =
        new Report(
            -1,
            Report.State.EMPTY,
            true,
            0,
            Configuration.UNKNOWN_ORIGIN,
            Optional.empty(),
            details);
    PeerReply reply = report.encode(new Sender("b", 1, -1), 0);
    ReplyHeader header = reply.header();
    ReplyHeader.Hints bare =
        new ReplyHeader.Hints(Optional.empty(), header.hints().configuration(), Optional.empty());

    assertEquals(Optional.of(report), Report.decode(reply));
    assertEquals(
        Optional.empty(),
        Report.decode(
            new PeerReply.PreVoteReply(
                new ReplyHeader(header.sender(), 0, 0, header.verdict(), bare))));
  }
}
