/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.ElectionImage.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The build of the command's image on a machine that lacks a tool")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs sh, and GNU cp and du")
class ImageBuildProcessTest {

  private static final Path JDK = Path.of(System.getProperty("java.home"));

  @TempDir private Path folder;

  @Test
  @DisplayName("Without objcopy, the build links an image that starts and is at most 60 MiB")
  void withoutObjcopy() throws Exception {
    ProcessBuilder link = link(JDK);
    link.environment().put("PATH", folder.toString());

    assertEquals(0, link.start().waitFor(), Files.readString(folder.resolve("link.log")));

    Result version = shell("image/bin/election --version");
    assertEquals(0, version.status(), version::toString);
    Result size = shell("du -sm image | cut -f 1");
    assertTrue(Integer.parseInt(size.output().getFirst()) <= 60, size::toString);
  }

  @Test
  @DisplayName(
      "If jlink fails in a JDK without jmods, ./election ends with the package to install and"
          + " jlink's error")
  void withoutJmods() throws Exception {
    // A JDK that can link without jmods refuses to do so if one of its files has been changed.
    shell(
        """
        mkdir jdk
        cp -rL "$JDK/bin" "$JDK/conf" "$JDK/legal" "$JDK/lib" jdk
        chmod -R u+w jdk
        echo >> jdk/conf/security/java.security
        """);
    Path errors = folder.resolve("errors.log");
    ProcessBuilder link = link(folder.resolve("jdk")).redirectErrorStream(false);
    assertEquals(1, link.redirectError(errors.toFile()).start().waitFor());

    String last = lastLineAfterMavenPrints(Files.readString(errors));

    // Maven may interleave the two streams in the middle of a line.
    assertTrue(Files.readAllLines(errors).stream().anyMatch(line -> line.startsWith("Error")));
    assertTrue(last.contains("java-" + Runtime.version().feature() + "-openjdk-jmods"), last);
    assertTrue(last.contains("jlink reported: Error"), last);
  }

  @Test
  @DisplayName("./election asks for a JDK only if Maven has found none, or one that is too old")
  void withoutJdk() throws Exception {
    String tooOld = "Missing: a JDK of 25 or newer. Maven runs on JDK 17.0.2";
    String none = lastLineAfterMavenPrints("The JAVA_HOME environment variable is not defined\n");

    assertTrue(none.startsWith("Missing: a JDK of 25 or newer"), none);
    assertEquals(none, lastLineAfterMavenPrints("[ERROR] No compiler is provided\n"));
    assertEquals(tooOld, lastLineAfterMavenPrints("[ERROR] " + tooOld + "\n"));
    assertEquals("exit status 1", lastLineAfterMavenPrints("[ERROR] COMPILATION ERROR\n"));
  }

  /** Runs the script with a Maven that prints {@code output} and 80 further lines, and fails. */
  private String lastLineAfterMavenPrints(String output) throws Exception {
    Files.writeString(folder.resolve("election"), Files.readString(Path.of("../election")));
    Files.writeString(folder.resolve("maven.log"), output + "[INFO]\n".repeat(80));
    Files.writeString(folder.resolve("mvn"), "#!/bin/sh\ncat maven.log; exit 1\n");
    Result result = shell("chmod +x mvn; PATH=\"$PWD:$PATH\" sh election demo");
    assertEquals(1, result.status(), result::toString);
    return result.messages().getLast();
  }

  private ProcessBuilder link(Path jdk) throws IOException {
    List<String> words = new ArrayList<>();
    words.add(jdk.resolve("bin/java").toString());
    words.add("-XX:VMOptionsFile=../.mvn/quick.options");
    words.addAll(List.of("src/image/Image.java", folder.resolve("image").toString(), "election"));
    words.add("io.github.election4j.cli/io.github.election4j.cli.Main,io.github.election4j.core");
    for (String module :
        List.of("election-api", "election-core", "transport-socket", "election-cli")) {
      try (Stream<Path> files = Files.list(Path.of("..", module, "target"))) {
        files
            .map(Path::toString)
            .filter(name -> name.endsWith("-SNAPSHOT.jar"))
            .forEach(words::add);
      }
    }
    return new ProcessBuilder(words)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("link.log").toFile());
  }

  private Result shell(String commands) throws Exception {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", commands).directory(folder.toFile());
    builder.environment().put("JDK", JDK.toString());
    try (ElectionImage process = ElectionImage.start(builder)) {
      return process.awaitEnd();
    }
  }
}
