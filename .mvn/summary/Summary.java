/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Counts the tests that have passed in each module since the build began. */
final class Summary {

  private static final Pattern TEST = Pattern.compile("<testcase ");
  private static final Pattern NOT_PASSED = Pattern.compile("<(skipped|failure|error)[ />]");

  private Summary() {}

  public static void main(String[] args) throws IOException {
    Path root = Path.of(args[0]);
    Instant start = Instant.parse(args[1]);
    Map<String, Long> passed = new TreeMap<>();
    try (Stream<Path> files =
        Files.find(
            root,
            5,
            (file, attributes) ->
                file.getFileName().toString().startsWith("TEST-")
                    && file.getParent().endsWith("target/surefire-reports")
                    && !attributes.lastModifiedTime().toInstant().isBefore(start))) {
      for (Path report : files.toList()) {
        String text = Files.readString(report);
        passed.merge(
            root.relativize(report.getParent().getParent().getParent()).toString(),
            TEST.matcher(text).results().count() - NOT_PASSED.matcher(text).results().count(),
            Long::sum);
      }
    }
    if (!passed.isEmpty()) {
      System.out.printf(
          "%n%6d tests have passed:%n", passed.values().stream().mapToLong(count -> count).sum());
      passed.forEach((module, count) -> System.out.printf("%6d   %s%n", count, module));
      System.out.printf(
          "%n.ci/run adds slower tests, more seeds, planted faults and the checks in"
              + " system-tests.%n%n");
    }
  }
}
