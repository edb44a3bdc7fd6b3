/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.internal.engine.ReplicaList;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Pod names in a member's log messages")
class MemberLogTest {

  @Test
  @DisplayName(
      "A member's log prefixes a pod's address with the pod's name, and leaves addresses that only"
          + " look similar unchanged")
  void namesPods() {
    String ipv6 = "[fd00:0:0:0:0:0:0:1]:7400";
    MemberLog log = MemberLog.withoutMember();
    log.setPodNames(Map.of("10.0.0.1:7400", "report-a", ipv6, "report-b"));

    assertEquals(
        "'report-a/10.0.0.1:7400', report-b/" + ipv6 + ", 110.0.0.1:7400, 10.0.0.1:74001.",
        log.inTerm(1)
            .withNames(
                "'10.0.0.1:7400', %s, 110.0.0.1:7400, 10.0.0.1:74001."
                    .formatted(ReplicaList.memberAt(ipv6).id())));
  }

  @Test
  @DisplayName(
      "A member's log does not add a pod's name to a message that already contains the name")
  void namesOnce() {
    MemberLog log = MemberLog.withoutMember();
    log.setPodNames(Map.of("10.0.0.1:7400", "report-a"));

    assertEquals("report-a/10.0.0.1:7400", log.withNames(log.withNames("10.0.0.1:7400")));
  }
}
