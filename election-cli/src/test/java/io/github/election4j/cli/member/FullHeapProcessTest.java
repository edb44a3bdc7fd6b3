/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.event.EventLine;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.FullHeap;
import io.github.election4j.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A member whose heap is full")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class FullHeapProcessTest {

  /** The exit status of a JVM that terminates because it is out of memory. */
  private static final int NO_MEMORY = 3;

  private static final List<String> HEAP = List.of("-Xms24m", "-Xmx24m");

  @TempDir private Path folder;
  private String address;

  @BeforeEach
  void findPort() throws Exception {
    address = FreePorts.nextAddress();
  }

  private static ElectionImage start(List<String> options, List<String> arguments)
      throws Exception {
    List<String> words = new ArrayList<>();
    words.add(ElectionImage.image().resolve("bin/java").toString());
    words.addAll(HEAP);
    words.addAll(options);
    Path classes =
        Path.of(FullHeap.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    words.addAll(List.of("-cp", classes.toString(), FullHeap.class.getName()));
    words.addAll(arguments);
    return ElectionImage.start(new ProcessBuilder(words));
  }

  private static long awaitLeadership(ElectionImage election) throws Exception {
    return EventLine.fromJson(election.awaitLine(line -> line.contains("leadership-gained")))
        .term();
  }

  @Test
  @DisplayName(
      "election run exits when it runs out of heap, and after a restart the member becomes"
          + " the leader in a higher term")
  void command() throws Exception {
    List<String> run = new ArrayList<>(List.of("run", "--id", "a", "--member", "a=" + address));
    run.addAll(List.of("--json", "--state", folder.resolve("state").toString()));
    Path sign = folder.resolve("sign");
    List<String> arguments = new ArrayList<>(List.of(sign.toString()));
    arguments.addAll(run);
    long before;
    try (ElectionImage election =
        start(
            List.of(
                "--add-modules=io.github.election4j.cli",
                "--add-exports=io.github.election4j.cli/io.github.election4j.cli=ALL-UNNAMED"),
            arguments)) {
      before = awaitLeadership(election);
      Files.createFile(sign);
      ElectionImage.Result result = election.awaitEnd();
      assertEquals(NO_MEMORY, result.status(), result.messages()::toString);
    }
    try (ElectionImage again = ElectionImage.start(run.toArray(String[]::new))) {
      assertTrue(awaitLeadership(again) > before);
    }
  }

  @Test
  @DisplayName(
      "After the heap was temporarily full, a member embedded in an application either"
          + " becomes the leader again or reports a failure")
  void library() throws Exception {
    try (ElectionImage program =
        start(
            List.of("-XX:-ExitOnOutOfMemoryError"),
            List.of(folder.resolve("state").toString(), address))) {
      ElectionImage.Result result = program.awaitEnd();
      String output = String.join("\n", result.output());
      assertTrue(
          output.matches("true (true well|false .*(heap|[Mm]emory).*)"),
          () -> output + result.messages());
      assertTrue(
          result.messages().stream().anyMatch(line -> line.contains(FullHeap.LOSS)),
          result.messages()::toString);
    }
  }
}
