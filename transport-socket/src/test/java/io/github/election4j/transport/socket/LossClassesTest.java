/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * No rehearsal loses a connection (design, section 6 rule 8), and a class or a lambda that is met
 * for the first time costs up to a millisecond, for which an election waits. Counted are classes
 * that are loaded, and call sites that are linked when they are first met.
 */
@DisplayName("From the death of a peer until the member is told of it")
@Tag("thorough")
class LossClassesTest {

  private static final String PACKAGE = LossClassesTest.class.getPackageName() + ".";

  private static final Pattern MET =
      Pattern.compile(
          "^\\S+ (%1$s\\S+) source:|resolve_invokedynamic Bootstrap in (%2$s\\S+)"
              .formatted(Pattern.quote(PACKAGE), Pattern.quote(PACKAGE.replace('.', '/'))));

  /** One lambda for what is due, and the line in the log, which nobody waits for. */
  private static final int MOST = 6;

  private static final List<Class<?>> TESTS = List.of(LosingProcess.class, Node.class);

  @TempDir private Path folder;

  @Test
  @DisplayName("a transport loads a handful of its classes, and links next to none of its lambdas")
  void met(TestReporter reporter) throws Exception {
    List<String> met = metByALoss();
    reporter.publishEntry("met", met.toString());
    assertTrue(met.size() <= MOST, met::toString);
  }

  private List<String> metByALoss() throws Exception {
    Path log = folder.resolve("classes");
    String logging =
        "-Xlog:class+load,methodhandles+indy=debug:file=%s:uptime:filecount=0".formatted(log);
    Member a = Member.of("a", Ports.freeAddress());
    Member b = Member.of("b", Ports.freeAddress());
    Process dying = PeerProcess.start(b, a);
    Process losing = PeerProcess.start(LosingProcess.class, List.of(logging), a, b);
    try (BufferedReader output = losing.inputReader()) {
      assertEquals("connected", output.readLine());
      dying.destroyForcibly();
      assertEquals("told", output.readLine());
      assertTrue(losing.waitFor(Node.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    } finally {
      dying.destroyForcibly();
      losing.destroyForcibly();
    }
    return between(log);
  }

  private static List<String> between(Path log) throws IOException {
    List<String> met = new ArrayList<>();
    for (String line : Files.readAllLines(log)) {
      Matcher found = MET.matcher(line);
      if (found.find()) {
        met.add(found.group(1) != null ? found.group(1) : found.group(2) + " (call site)");
      }
    }
    return met
        .subList(
            met.indexOf(LosingProcess.Loss.class.getName()) + 1,
            met.indexOf(LosingProcess.Told.class.getName()))
        .stream()
        .map(name -> name.replace('/', '.').substring(PACKAGE.length()))
        .filter(name -> TESTS.stream().noneMatch(test -> name.startsWith(test.getSimpleName())))
        .toList();
  }
}
