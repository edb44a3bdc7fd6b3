/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.spi.ReplicaList;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The log of a member")
class MemberLogTest {

  @Test
  @DisplayName(
      "A member's log puts a pod's name before the pod's address, but not before similar addresses")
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
      "A member's log does not add a pod's name again to a message that already has the name")
  void namesOnce() {
    MemberLog log = MemberLog.withoutMember();
    log.setPodNames(Map.of("10.0.0.1:7400", "report-a"));

    assertEquals("report-a/10.0.0.1:7400", log.withNames(log.withNames("10.0.0.1:7400")));
  }
}
