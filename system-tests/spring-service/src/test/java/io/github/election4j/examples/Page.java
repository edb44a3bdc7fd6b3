/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The manual's page for Spring Boot, which the property {@code page} names. */
final class Page {

  private Page() {}

  /** Its properties for probes, which serve both kinds of member. */
  static List<String> properties() throws IOException {
    return Files.readAllLines(Path.of(System.getProperty("page"))).stream()
        .filter(line -> line.matches("management\\.\\S+ = .*"))
        .map(line -> line.replace(" = ", "="))
        .toList();
  }
}
