/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import java.io.IOException;
import java.io.OutputStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The application that each replica runs. */
@SpringBootApplication
class DatabaseService {
  public static void main(String[] args) throws IOException {
    SpringApplication.run(DatabaseService.class, args);
    // Standard input ends when the test's JVM dies, so an aborted test leaves no replica running.
    System.in.transferTo(OutputStream.nullOutputStream());
    Runtime.getRuntime().halt(1);
  }
}
