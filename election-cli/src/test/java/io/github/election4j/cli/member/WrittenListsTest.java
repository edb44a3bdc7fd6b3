/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.console.Arguments;
import io.github.election4j.cli.console.ClusterOptions;
import io.github.election4j.cli.console.OptionsFile;
import io.github.election4j.cli.console.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The syntax of lists in options, environment variables and the options file")
class WrittenListsTest {

  @TempDir Path folder;

  private List<Arguments> sources(String key, String variable, String text)
      throws IOException, UsageException {
    Arguments fromFile = RunOptions.all().parse(List.of(), Map.of());
    Path file =
        Files.writeString(folder.resolve("options"), key + "=" + text.replace("\n", " \\\n"));
    OptionsFile.read(file, RunOptions.all(), fromFile);
    fromFile.refuseFaults();
    return List.of(
        fromFile,
        RunOptions.all().parse(List.of("--" + key, text), Map.of()),
        RunOptions.all().parse(List.of(), Map.of(variable, text)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"%s,%s,", "%s %s", "%s\n%s", "%s\u00a0%s", "'%s, %s'", "[\"%s\", \"%s\"]"})
  @DisplayName(
      "Lists in options, environment variables and the options file accept commas, white space,"
          + " quotes and brackets")
  void forms(String form) throws IOException, UsageException {
    for (Arguments given :
        sources("replicas", "ELECTION_REPLICAS", form.formatted("[::1]:1", "127.0.0.1:2"))) {
      assertEquals("[::1]:1,127.0.0.1:2", ClusterOptions.replicas(given).orElseThrow().toString());
      assertTrue(RunOptions.check(given, RunOptions.describe(given)).contains("[::1]:1"));
    }
    for (Arguments given :
        sources("member", "ELECTION_MEMBERS", form.formatted("a=h:1", "b=h:2"))) {
      assertEquals(List.of("a=h:1", "b=h:2"), given.values("member"));
    }
    List<String> pins = List.of("ab".repeat(32), "CD:".repeat(31) + "EF");
    for (Arguments given : sources("tls-pin", "ELECTION_TLS_PIN", form.formatted(pins.toArray()))) {
      assertEquals(pins, given.values("tls-pin"));
    }
  }

  @Test
  @DisplayName("A group name with a space is refused instead of being split into two groups")
  void groups() throws IOException, UsageException {
    for (Arguments given : sources("group", "ELECTION_GROUP", "shard:1 shard:2")) {
      assertThrows(UsageException.class, () -> ClusterOptions.groups(given));
    }
  }
}
