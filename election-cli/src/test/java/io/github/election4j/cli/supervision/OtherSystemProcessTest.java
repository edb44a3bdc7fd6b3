/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.cli.Main;
import io.github.election4j.cli.process.OwnLauncher;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.testkit.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A supervised program on different operating systems")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "imitates another system on Linux")
class OtherSystemProcessTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"Linux, 0", "Darwin, 1"})
  @DisplayName(
      "election run passes the program's arguments unchanged, and warns once if the system cannot"
          + " track detached child processes")
  void runs(String system, int warnings) throws Exception {
    List<String> words = new ArrayList<>(List.of("run", "--id=a", "--no-rehearsal"));
    words.add("--member=a=" + FreePorts.nextAddress());
    words.add("--state=" + folder.resolve("state"));
    words.addAll(ElectionImage.SLOW_TIMING);
    words.addAll(
        List.of("--", "sh", "-c", "cat; printf '[%s]' \"$@\"; echo", "sh", "*", "", "\"a b\""));
    ProcessBuilder builder = new ProcessBuilder(OwnLauncher.words(Main.class, words));
    // The supervisor process inherits this variable, so the supervisor detects the same operating
    // system as the member.
    builder.environment().put("JAVA_TOOL_OPTIONS", "-Dos.name=" + system);
    try (ElectionImage member = ElectionImage.start(builder)) {
      ElectionImage.Result result = member.awaitEnd();
      assertEquals(0, result.status(), result::toString);
      assertEquals("[*][][\"a b\"]", result.output().getLast());
      assertEquals(
          warnings,
          result.notices().stream().filter(line -> line.contains("/proc")).count(),
          result::toString);
    }
  }
}
