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

  private static void assertSays(Configuration ours, Configuration theirs, String text) {
    String said = BootstrapMessages.describe(new AdvisedCommands("default"), ours, theirs, "x");
    assertTrue(said.contains(text), said);
  }
}
