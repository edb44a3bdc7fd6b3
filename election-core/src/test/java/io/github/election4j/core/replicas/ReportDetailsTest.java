/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.core.replicas.facts.ReportDetails;
import io.github.election4j.wire.ReplyHeader.LeaderHint;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The encoding of ReportDetails")
class ReportDetailsTest {

  @ParameterizedTest
  @CsvSource({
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
        new ReportDetails(
            9_000_000_000L, 80_000_000, 1_234, true, true, 77, Optional.ofNullable(podUid));
    assertEquals(Optional.of(details), ReportDetails.decode(new LeaderHint(1_234, text)));
    assertEquals(
        new LeaderHint(1_234, "9000.80.3.77" + (podUid == null ? "" : "." + podUid)),
        details.encode());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "1.2", "1.-2.0.0", "9999999999999.0.0.0"})
  @DisplayName("ReportDetails.decode() returns an empty Optional for a malformed string")
  void areAbsent(String text) {
    assertEquals(Optional.empty(), ReportDetails.decode(new LeaderHint(1, text)));
  }
}
