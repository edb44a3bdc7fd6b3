/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static io.github.election4j.cli.testkit.Golden.awaitWording;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.cli.testkit.CapturedLog;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("A second process on a copy of a running member's state directory")
@Tag("real-time")
@Isolated("reads the log of the whole JVM")
class CopiedMemberTest {

  @RegisterExtension static final CapturedLog LOG = new CapturedLog();

  @TempDir private Path folder;

  @Test
  @DisplayName(
      "A duplicate member that is started from a copy of a running member's state directory"
          + " fails, and the leader does not change")
  void ends() throws Exception {
    try (ThreeMembers cluster = ThreeMembers.start(folder)) {
      List<String> before = cluster.view();
      String copied = cluster.leader().equals("a") ? "b" : "a";
      Path state = copy(cluster.state(copied));
      List<Member> known = new ArrayList<>(cluster.members());
      String address = FreePorts.nextAddress();
      known.replaceAll(member -> member.id().equals(copied) ? Member.of(copied, address) : member);

      try (Election copy = cluster.start(copied, known, state)) {
        Await.until("the copy ends", () -> copy.status().role() == Role.FAILED);
        String reason = copy.status().failure().orElseThrow();
        String arguments = " %s %s=".formatted(copied, copied);
        assertWording("cluster: the copy fails", withoutIds(reason).replace(arguments, " ID ID="));
      }
      assertEquals(before, cluster.view());

      awaitWording("cluster: warning of the copy", () -> firstWarningOf(copied));
    }
  }

  /**
   * Returns the first warning that contains {@code id} and two addresses. A member logs such a
   * warning when it refuses the duplicate member.
   */
  private static String firstWarningOf(String id) {
    return LOG.text()
        .lines()
        .filter(line -> line.matches(".* WARNING .*'%s'.*(127.0.0.1.*){2}".formatted(id)))
        .map(line -> withoutIds(line.replaceFirst(".* term=\\d+ ", "")))
        .findFirst()
        .orElse("");
  }

  private static String withoutIds(String text) {
    return text.replaceAll("'[abc]'|\\b[abc](, [abc])*(?=\\))", "ID");
  }

  private Path copy(Path state) throws IOException {
    Path copy = Files.createDirectory(folder.resolve("copy"));
    try (Stream<Path> files = Files.list(state)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(file.getFileName()));
      }
    }
    return copy;
  }
}
