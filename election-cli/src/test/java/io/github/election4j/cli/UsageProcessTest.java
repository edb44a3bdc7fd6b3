/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.testkit.FreePorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Start-up errors of election run")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class UsageProcessTest {

  @TempDir private Path folder;

  @Test
  @DisplayName(
      "election run exits with status 2 and reports the path if the state directory cannot be"
          + " created")
  void refusesAnUnwritableDirectory() throws Exception {
    Path file = Files.createFile(folder.resolve("file"));
    assertRefused(file.toString(), member("a", "default", FreePorts.next(), file.resolve("state")));
  }

  @Test
  @DisplayName("election run exits with status 2 and reports the address if the port is in use")
  void refusesAPortInUse() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();
      assertRefused("127.0.0.1:" + port, member("a", "default", port, folder.resolve("state")));
    }
  }

  @Test
  @DisplayName(
      "election run exits with status 2 if the state directory is in use or belongs to another"
          + " member")
  void refusesTheStateOfOthers() throws Exception {
    Path state = folder.resolve("state");
    try (ElectionImage running =
        ElectionImage.start(member("a", "default", FreePorts.next(), state))) {
      running.awaitLine(line -> line.contains("LEADS"));
      assertRefused(state.toString(), member("a", "default", FreePorts.next(), state));
      running.process().destroy();
      assertEquals(0, running.awaitEnd().status());
    }
    assertRefused("'a'", member("b", "default", FreePorts.next(), state));
  }

  private static String[] member(String id, String group, int port, Path state) {
    String member = id + "=127.0.0.1:" + port;
    return new String[] {
      "run", "--id", id, "--member", member, "--group", group, "--state", state.toString()
    };
  }

  private static void assertRefused(String reason, String... arguments) throws Exception {
    ElectionImage.Result result = ElectionImage.run(arguments);
    assertAll(
        () -> assertEquals(2, result.status()),
        () -> assertEquals(List.of(), result.output()),
        () ->
            assertTrue(
                result.messages().stream().allMatch(line -> line.startsWith("election")),
                result.messages()::toString),
        () ->
            assertTrue(result.messages().getFirst().contains(reason), result.messages()::toString));
  }
}
