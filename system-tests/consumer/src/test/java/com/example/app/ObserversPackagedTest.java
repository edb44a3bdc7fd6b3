/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing in the program or its options names them. */
@DisplayName("The packaged JMX and JFR observers")
class ObserversPackagedTest {

  private static final String PROGRAM =
      """
      import io.github.election4j.Election;
      import java.lang.management.ManagementFactory;
      import java.time.Duration;
      import javax.management.MBeanServer;
      import javax.management.ObjectName;

      class Program {
        public static void main(String[] words) throws Exception {
          MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
          ObjectName name =
              new ObjectName("io.github.election4j:type=Election,group=default,member=a");
          try (Election member =
              Election.builder("a").member("a", "one").transport("direct").volatileVotes().start()) {
            member.awaitLeader(Duration.ofSeconds(30));
            while (!beans.isRegistered(name)) {
              Thread.onSpinWait();
            }
            System.out.println(beans.getAttribute(name, "Leader"));
          }
        }
      }
      """;

  @Test
  @DisplayName(
      "With the JMX and JFR jars on the class path, a member is registered as an MBean and emits"
          + " JFR events")
  void observe(@TempDir Path folder) throws Exception {
    Path program = Files.writeString(folder.resolve("Program.java"), PROGRAM);
    Path recording = folder.resolve("recording.jfr");
    List<String> lines =
        WaysToRunPackagedTest.run(
                List.of(
                    WaysToRunPackagedTest.TOOLS.resolve("java").toString(),
                    "-Xlog:disable",
                    "-XX:StartFlightRecording:filename=" + recording,
                    "--class-path",
                    WaysToRunPackagedTest.ALL_JARS,
                    program.toString()))
            .lines()
            .toList();
    assertEquals(List.of("a"), lines);
    String printed =
        WaysToRunPackagedTest.run(
            List.of(
                WaysToRunPackagedTest.TOOLS.resolve("jfr").toString(),
                "print",
                "--categories",
                "Election4j",
                recording.toString()));
    assertTrue(printed.contains("io.github.election4j.Leadership {"), printed);
  }
}
