/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Builds the command line that starts one of this module's main classes in a new JVM, launched in
 * the same way as the current JVM.
 */
public final class OwnLauncher {

  /**
   * The optional ahead-of-time cache next to the runtime image. The image's launcher script uses
   * the same file.
   */
  private static final String CACHE = "election.aot";

  private static final String PREFIX = "ELECTION_KEPT_";

  private static final List<String> KEPT =
      List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS", "LC_ALL");

  private OwnLauncher() {}

  public static List<String> words(Class<?> main, List<String> arguments) {
    List<String> words = new ArrayList<>();
    Path home = Path.of(System.getProperty("java.home"));
    words.add(home.resolve("bin").resolve("java").toString());
    Path cache = home.resolveSibling(CACHE);
    if (Files.isReadable(cache)) {
      words.add("-XX:AOTCache=" + cache);
    }
    Module module = main.getModule();
    if (module.isNamed()) {
      String modulePath = System.getProperty("jdk.module.path", "");
      if (!modulePath.isEmpty()) {
        words.addAll(List.of("--module-path", modulePath));
      }
      words.addAll(List.of("--module", module.getName() + "/" + main.getName()));
    } else {
      words.addAll(List.of("--class-path", System.getProperty("java.class.path"), main.getName()));
    }
    words.addAll(arguments);
    return words;
  }

  /**
   * Updates a child process's environment to restore the variables that the runtime image's
   * launcher script renamed or dropped.
   */
  public static void restore(Map<String, String> environment) {
    for (String name : KEPT) {
      String kept = environment.remove(PREFIX + name);
      if (kept != null) {
        environment.put(name, kept);
      }
    }
    String dropped = Objects.requireNonNullElse(environment.remove(PREFIX + "DROPPED"), "");
    String entries = new String(Base64.getMimeDecoder().decode(dropped), StandardCharsets.UTF_8);
    for (String entry : entries.split("\0", -1)) {
      int equals = entry.indexOf('=');
      if (equals > 0) {
        environment.put(entry.substring(0, equals), entry.substring(equals + 1));
      }
    }
    // Remove an empty LC_ALL, which has the same meaning as an unset LC_ALL.
    if (environment.getOrDefault("LC_ALL", "").isEmpty()) {
      environment.remove("LC_ALL");
    }
  }
}
