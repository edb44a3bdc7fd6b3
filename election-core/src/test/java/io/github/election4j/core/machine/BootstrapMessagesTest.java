/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The warning that initial members were given different member lists")
class BootstrapMessagesTest {

  private static final Configuration ONE = bootstrap("a", "b", "c");
  private static final Configuration OTHER = bootstrap("a", "b", "d");

  private static Configuration bootstrap(String... ids) {
    List<Member> members = Stream.of(ids).map(id -> Member.of(id, id)).toList();
    return Configurations.bootstrap(members);
  }

  @Test
  @DisplayName(
      "If no cluster exists yet, the warning about different member lists advises giving all"
          + " initial members the same list")
  void founders() {
    assertSays(ONE, OTHER, "member 'c': voter at c here, absent there");
    assertSays(ONE, OTHER, "Give all initial members the same list.");
  }

  @Test
  @DisplayName(
      "If either member already has a running cluster, the warning about different member"
          + " lists advises joining that cluster")
  void replacedMember() {
    Configuration running = ONE.withId(new ConfigurationId(3, 2));
    assertSays(running, OTHER, "as a joining member");
    assertSays(OTHER, running, "election members add ID=HOST:PORT");
  }

  @Test
  @DisplayName(
      "An initial member that finds a cluster advises its group, and no replace that would"
          + " overwrite a stored priority")
  void waitsToJoin() {
    AdvisedCommands orders = new AdvisedCommands("orders");
    Member self = Member.of("w", "h:1");

    String witness = BootstrapMessages.waitsToJoin(orders, self.withPriority(0), "x", "runs", true);
    String preferred =
        BootstrapMessages.waitsToJoin(orders, self.withPriority(5), "x", "runs", false);

    assertTrue(witness.contains("replace w w=h:1 --priority 0 --group orders "), witness);
    assertTrue(preferred.contains("replace w w=h:1 --group orders "), preferred);
    assertTrue(preferred.contains("add w=h:1 --priority 5 --group orders "), preferred);
  }

  private static void assertSays(Configuration ours, Configuration theirs, String text) {
    String said = BootstrapMessages.describe(new AdvisedCommands("default"), ours, theirs, "x");
    assertTrue(said.contains(text), said);
  }
}
