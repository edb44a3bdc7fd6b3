/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Design, section 6 rule 8. Counted are classes that are loaded, and call sites that are linked
 * when they are first met: those of lambdas and of type switches.
 */
@DisplayName("Class loading during a failover")
@Tag("thorough")
@Isolated("a busy machine cuts a rehearsal short")
class RehearsedClassesTest {

  private static final Pattern MET =
      Pattern.compile("^\\S+ (\\S+) source:|resolve_invokedynamic Bootstrap in (\\S+)");

  private static final String CALL_SITE = " (call site)";

  private static final String OURS = "io.github.election4j.";

  @TempDir private Path directory;

  @Test
  @DisplayName(
      "After the warm-up elections, a failover does not load any class of the library or link any"
          + " of its call sites")
  void rehearsed(TestReporter reporter) throws Exception {
    List<String> met = met(true);
    reporter.publishEntry("met after a rehearsal", met.toString());
    assertEquals(List.of(), met.stream().filter(RehearsedClassesTest::isOurs).toList());
  }

  @Test
  @DisplayName(
      "As a control, a failover without warm-up elections loads or links dozens of library classes"
          + " and call sites")
  void notRehearsed(TestReporter reporter) throws Exception {
    List<String> met = met(false);
    long ours = met.stream().filter(RehearsedClassesTest::isOurs).count();
    reporter.publishEntry(
        "met without a rehearsal", "%d, of them ours %d".formatted(met.size(), ours));
    assertTrue(ours > 24, met::toString);
  }

  private static boolean isOurs(String type) {
    return type.startsWith(OURS)
        && !type.startsWith(RehearsedProcess.class.getName())
        && !type.startsWith(PlayedPeers.class.getName());
  }

  private List<String> met(boolean rehearse) throws Exception {
    Path log = directory.resolve("classes-" + rehearse);
    Process process =
        OtherJvm.start(
            RehearsedProcess.class,
            List.of(
                "-Xlog:class+load,methodhandles+indy=debug:file=" + log + ":uptime:filecount=0"),
            Boolean.toString(rehearse));
    try (BufferedReader output = process.inputReader()) {
      List<String> said = output.lines().toList();
      assertTrue(said.contains("gained, rehearses false"), said::toString);
      assertEquals(List.of(), said.stream().filter(line -> line.contains("rehearsal-")).toList());
      assertTrue(process.waitFor(Await.TIMEOUT));
    } finally {
      process.destroyForcibly();
    }
    return between(log);
  }

  private static List<String> between(Path log) throws IOException {
    List<String> met = new ArrayList<>();
    for (String line : Files.readAllLines(log)) {
      Matcher found = MET.matcher(line);
      if (found.find()) {
        met.add(
            found.group(1) != null ? found.group(1) : found.group(2).replace('/', '.') + CALL_SITE);
      }
    }
    // The gain is marked on the listener's thread. A leader records the identities of its members
    // only after its gain, so that step ends the interval too if it overtakes the listener.
    return met
        .subList(
            met.indexOf(RehearsedProcess.Loss.class.getName()) + 1,
            met.indexOf(RehearsedProcess.Gain.class.getName()))
        .stream()
        .takeWhile(type -> !type.matches(".*\\.Reconfiguration(\\$\\$Lambda.*| \\(call site\\))"))
        .toList();
  }
}
