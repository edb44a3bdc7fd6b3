/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.Sender;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Tracking of the members' incarnation numbers")
class IncarnationsTest {

  private static Configuration with(long version, long identityOfA, String other) {
    return Configurations.bootstrap(MachineDriver.membersOf("a", other))
        .withId(new ConfigurationId(1, version))
        .mapMembers(member -> member.withIdentity(member.id().equals("a") ? identityOfA : 9));
  }

  @Test
  @DisplayName(
      "After many membership changes, a node remembers the incarnations of only a bounded"
          + " number of former members")
  void areBounded() {
    Incarnations known = Incarnations.NONE.afterChange(with(2, 7, "m2"), with(3, 8, "m3"));
    for (long version = 3; version < 1_000; version++) {
      known =
          known
              .with(new Sender("m" + version, 1, 9))
              .afterChange(
                  with(version, 8, "m" + version), with(version + 1, 8, "m" + (version + 1)));
    }

    assertEquals(1 + Incarnations.MAX_FORMER_MEMBERS, known.ambiguous().size());
    assertEquals(Incarnations.MAX_FORMER_MEMBERS, known.latest().size());
    assertFalse(known.namesOneProcess("a"));
    assertFalse(known.namesOneProcess("m999"));
  }
}
