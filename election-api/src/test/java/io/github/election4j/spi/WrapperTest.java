/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without envelopes, a leader would start ticks whose claims no majority has stored. */
@DisplayName("A wrapper that does not pass envelopes on")
class WrapperTest {

  private static final String SOURCE =
      """
      import io.github.election4j.Member;
      import io.github.election4j.spi.*;
      import io.github.election4j.wire.*;
      import java.time.Duration;

      record Handler(RequestHandler inner) implements RequestHandler {
        public Reply handle(Request request, Origin origin) throws RequestRefusedException {
          return inner.handle(request, origin);
        }
      }

      record Sender(Transport inner) implements Transport {
        public void serve(RequestHandler handler) { inner.serve(handler); }
        public Reply call(Member member, Request request, Duration timeout)
            throws java.io.IOException, InterruptedException {
          return inner.call(member, request, timeout);
        }
        public void close() { inner.close(); }
      }
      """;

  @Test
  @DisplayName("A RequestHandler or a Transport without exchange() does not compile")
  void doesNotCompile(@TempDir Path folder) throws Exception {
    Path source = Files.writeString(folder.resolve("Wrappers.java"), SOURCE);
    Path api = Path.of(Transport.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);

    ToolProvider.findFirst("javac")
        .orElseThrow()
        .run(
            writer,
            writer,
            "-XDrawDiagnostics",
            "-cp",
            api.toString(),
            "-d",
            folder.toString(),
            source.toString());

    for (String wrapper : List.of("Handler", "Sender")) {
      assertTrue(
          output.toString().contains("does.not.override.abstract: " + wrapper + ", exchange("),
          output::toString);
    }
  }
}
