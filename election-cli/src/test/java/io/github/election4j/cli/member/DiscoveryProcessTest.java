/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.StatusQuery;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests processes that discover each other through a DNS name (design, section 5 rule 16). A hosts
 * file replaces DNS, and the JDK reads that file again for each lookup.
 */
@DisplayName("Discovery with --expect and --discover")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs all of 127.0.0.0/8 to be this machine")
@Tag("thorough")
class DiscoveryProcessTest {

  @TempDir Path folder;

  private final List<ElectionImage> processes = new ArrayList<>();
  private int port;

  @BeforeEach
  void choosePort() throws Exception {
    port = FreePorts.next();
  }

  /**
   * Overrides the image's security properties, which take precedence over {@code
   * sun.net.inetaddr.*}. A lookup in a hosts file fails if a timeout interrupts it, and with that
   * failure in the cache, a member could not listen on its own host name.
   */
  @BeforeEach
  void disableDnsCache() throws IOException {
    Files.write(
        folder.resolve("security"),
        List.of("networkaddress.cache.ttl=0", "networkaddress.cache.negative.ttl=0"));
  }

  @AfterEach
  void end() {
    processes.forEach(ElectionImage::close);
  }

  /**
   * Makes the DNS name {@code web} resolve to the addresses of the first {@code processesThere}
   * processes. Each process's own host name always resolves.
   */
  private void publish(int processesThere, int firstAddress) throws IOException {
    List<String> lines =
        IntStream.range(0, 4)
            .mapToObj(number ->
                "127.0.0.%d web-%d.web%s"
                    .formatted(
                        firstAddress + number, number, number < processesThere ? " web" : ""))
            .toList();
    Path written = Files.write(folder.resolve("hosts.next"), lines);
    Files.move(written, folder.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
  }

  private ElectionImage start(int number) throws IOException {
    ElectionImage process =
        ElectionImage.start(
            new ProcessBuilder(
                ElectionImage.image().resolve("bin/java").toString(),
                "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
                "-Djava.security.properties=" + folder.resolve("security"),
                "-m",
                "io.github.election4j.cli/io.github.election4j.cli.Main",
                "run",
                "--id",
                "web-" + number,
                "--expect",
                "3",
                "--discover",
                "web:" + port,
                "--state",
                folder.resolve("web-" + number).toString(),
                "--json"));
    processes.add(process);
    return process;
  }

  /**
   * Returns whether {@code election status} succeeds. The command is given the members' IP
   * addresses, so the result does not depend on the hosts file.
   */
  private boolean agree(int firstAddress) throws Exception {
    List<String> words = new ArrayList<>(List.of("status", "--timeout", "10s"));
    for (int number = 0; number < 3; number++) {
      words.add("--member");
      words.add("web-%d=%s".formatted(number, address(firstAddress + number)));
    }
    return ElectionImage.run(words.toArray(String[]::new)).status() == 0;
  }

  private String address(int last) {
    return "127.0.0.%d:%d".formatted(last, port);
  }

  private boolean oneLeads(int firstAddress) {
    return IntStream.range(0, 3).anyMatch(each -> StatusQuery.leads(address(firstAddress + each)));
  }

  private void awaitAgreement(int firstAddress) {
    Await.until(
        "a majority follows one leader",
        () -> {
          try {
            return oneLeads(firstAddress) && agree(firstAddress);
          } catch (Exception noAnswer) {
            return false;
          }
        });
  }

  @Test
  @DisplayName(
      "Members started with --discover form a cluster once DNS lists enough members, and"
          + " find each other again at new addresses")
  void bootstrapAndFindAgain() throws Exception {
    bootstrapAndEnd();
    publish(3, 21);
    for (int number = 0; number < 3; number++) {
      assertTrue(start(number).process().isAlive());
    }
    awaitAgreement(21);
  }

  private void bootstrapAndEnd() throws Exception {
    publish(2, 11);
    List<ElectionImage> founders = List.of(start(0), start(1), start(2));
    assertFalse(agree(11));

    publish(4, 11);
    ElectionImage late = start(3);
    awaitAgreement(11);
    for (ElectionImage founder : founders) {
      founder.awaitLine(line -> line.contains("\"members-changed\""));
    }
    processes.forEach(process -> process.process().destroy());
    for (ElectionImage founder : founders) {
      assertEquals(0, founder.awaitEnd().status());
    }
    assertTrue(
        late.awaitEnd().output().stream().noneMatch(line -> line.contains("leadership-gained")));
  }
}
