/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Member;
import io.github.election4j.core.replicas.discovery.ListRules;
import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Report;
import io.github.election4j.core.replicas.facts.ReportDetails;
import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.core.replicas.members.MemberFacts;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The risk that most voters are in one failure domain")
class OutageRisksTest {

  @ParameterizedTest
  @CsvSource({
    // the subnets of three voters, their nodes or zones, whether the user has named zones, risk
    "123, 123, false, none",
    "123, 112, false, zone",
    "112, 123, false, range",
    "111, 123, false, none",
    "112, 123, true, none"
  })
  @DisplayName(
      "A risk is reported if most voters are in one zone or, when zones are not configured, on one"
          + " node or in one address range")
  void countsBoth(String subnets, String zones, boolean named, String expected) {
    List<ConfigurationMember> voters = new ArrayList<>();
    for (int index = 0; index < 3; index++) {
      String address = "10.0.%c.%d:1".formatted(subnets.charAt(index), index);
      voters.add(new ConfigurationMember(address, address, 1, true, -1 - index));
    }
    ReplicaSettings settings =
        new ReplicaSettings(
            Member.of(voters.getFirst().id(), voters.getFirst().address()),
            false,
            ReplicaSettings.Source.SUPPLIER,
            "the list",
            0,
            Optional.of("zone").filter(zone -> named),
            Optional.empty(),
            TestSettings.withMinimumFounders(TestSettings.machine(TestSettings.LOCAL), 1));
    AddressBook book = new AddressBook(settings);
    for (int index = 0; index < 3; index++) {
      ReportDetails details =
          new ReportDetails(0, 0, 0, true, zones.charAt(index), Optional.empty());
      book.onReport(
          book.of(voters.get(index)).member(),
          new Report(-1 - index, Report.State.IN_CLUSTER, true, 1, -1, Optional.empty(), details),
          0);
    }
    OutageRisks risks = new OutageRisks(settings, book, ListRules.of(settings, book));
    assertEquals(
        List.of(), risks.find(voters, new MemberFacts(List.of(), List.of(), true, false, 0)));

    assertEquals(
        expected,
        risks
            .find(voters, new MemberFacts(List.of(), List.of(), true, false, Times.SECOND))
            .stream()
            .map(risk -> ((Risk.OneFailureDomain) risk).isZone() ? "zone" : "range")
            .findFirst()
            .orElse("none"));
  }
}
