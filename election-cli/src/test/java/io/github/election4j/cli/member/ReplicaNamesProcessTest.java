/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.event.EventLine;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.ElectionImage.Result;
import io.github.election4j.cli.testkit.Golden;
import io.github.election4j.internal.engine.ReplicaList;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests DNS names in {@code --replicas}. Each case runs in a separate process, because a JVM reads
 * the hosts file location and the DNS cache times only once.
 */
@DisplayName("DNS names in the --replicas option")
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads the host name from /proc")
@Tag("thorough")
class ReplicaNamesProcessTest {

  @TempDir Path folder;

  private String hostName;

  @BeforeEach
  void writeHosts() throws IOException {
    hostName = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    Files.write(
        folder.resolve("hosts"),
        List.of(
            "127.0.0.1 localhost " + hostName,
            "127.255.0.1 proxy",
            "127.0.0.1 east",
            "127.0.0.2 east",
            "127.0.0.3 west",
            "127.0.0.2 both",
            "::1 both"));
  }

  private ElectionImage start(String javaOptions, String line) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(ElectionImage.words(List.of(line.split(" "))));
    builder
        .environment()
        .put(
            "ELECTION_JAVA_OPTIONS",
            "-Djdk.net.hosts.file=%s %s".formatted(folder.resolve("hosts"), javaOptions));
    return ElectionImage.start(builder);
  }

  private Result election(String javaOptions, String line) throws Exception {
    try (ElectionImage command = start(javaOptions, line)) {
      return command.awaitEnd();
    }
  }

  private static String staleness(Result checked) {
    assertEquals(0, checked.status(), checked::toString);
    return checked.output().stream()
        .filter(line -> line.contains("replica-staleness"))
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run --replicas proxy:1",
        "run --replicas proxy:1 --replica-address 192.0.2.1 --check",
        "run --replicas east:1,west:1",
        "run --replicas nosuch:1",
        "run --replicas localhost:1,127.0.0.1:1",
        "status --all --replicas east:1,west:1"
      })
  @DisplayName(
      "The election command exits with status 2 if a DNS name in --replicas is unknown or resolves"
          + " to an unsuitable address")
  void refuses(String line) throws Exception {
    Result result = election("", line);

    assertEquals(2, result.status(), result::toString);
    Golden.assertWording(line, String.join("\n", result.notices()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"run --replica-address 127.0.0.1", "status --all"})
  @DisplayName(
      "The election command rejects a --replicas list that contains only the machine's own host"
          + " name")
  void ownHostName(String line) throws Exception {
    Result result = election("", "%s --replicas %s.example:1".formatted(line, hostName));

    assertEquals(2, result.status(), result::toString);
    Golden.assertWording(
        line + " with the host name",
        String.join("\n", result.notices()).replace(hostName + ".example", "HOST"));
  }

  @Test
  @DisplayName(
      "election status warns if the DNS name in --replicas resolves to a single loopback address")
  void warns() throws Exception {
    String list = "west:" + FreePorts.next();
    Result result = election("", "status --all --replicas " + list);

    assertEquals(1, result.status(), result::toString);
    Golden.assertWording(
        "status with a single loopback address", result.notices().getFirst().replace(list, "LIST"));
  }

  @ParameterizedTest
  @CsvSource({
    "'', east:1, 41s",
    "'', LOCALHOST.:1, 0ms",
    "'', proxy:1 --replica-address 127.0.0.2, 41s",
    "-Dsun.net.inetaddr.ttl=60, east:1, 41s",
    "-Dsun.net.inetaddr.stale.ttl=10, east:1, 51s"
  })
  @DisplayName(
      "The default replica-staleness allows for the JVM's DNS cache time, and is zero for"
          + " localhost")
  void defaultStaleness(String javaOptions, String replicas, String expected) throws Exception {
    assertEquals(expected, staleness(election(javaOptions, "run --check --replicas " + replicas)));
  }

  @Test
  @DisplayName(
      "A replica-staleness below the JVM's DNS cache time is raised with a warning, unless"
          + " the replica list is localhost")
  void raisedStaleness() throws Exception {
    String line = "run --check --replica-staleness 0ms --replicas ";
    Result raised = election("", line + "east:1");
    Result kept = election("", line + "localhost:1");

    assertEquals("1s", staleness(raised));
    Golden.assertWording(
        "a raised staleness", raised.messages().getFirst().replaceFirst(".*?WARNING ", ""));
    assertEquals("0ms", staleness(kept));
    assertTrue(kept.messages().isEmpty(), kept::toString);
  }

  @Test
  @EnabledIf(
      value = "io.github.election4j.testkit.FreePorts#hasIpv6",
      disabledReason = "needs the address ::1")
  @DisplayName(
      "A replica with an IPv6 address becomes the leader although the DNS name in --replicas"
          + " resolves to both IPv4 and IPv6 addresses")
  void dualStack() throws Exception {
    int port = FreePorts.next();
    String list = "--replicas both:" + port;
    String address = "[0:0:0:0:0:0:0:1]:" + port;
    String id = ReplicaList.memberAt(address).id();
    try (ElectionImage replica =
        start(
            "",
            "run --json --replica-address ::1 --replica-staleness 1s --minimum-founders 1 "
                + list)) {
      replica.awaitLine(line ->
          EventLine.fromJson(line).kind() == EventKind.LEADERSHIP_GAINED && line.contains(id));

      for (String line :
          List.of("health --ready --replica-address ::1", "status", "members list")) {
        Result result = election("", line + " --timeout 15s " + list);
        assertEquals(0, result.status(), result::toString);
        assertTrue(result.output().toString().contains(address), result::toString);
        assertFalse(result.output().toString().contains(id), result::toString);
      }
      assertTrue(
          election("", "status --json --timeout 15s " + list).output().toString().contains(id));

      ElectionImage.signal("TERM", replica.process().pid());
      String log = replica.awaitEnd().messages().toString();
      assertTrue(log.contains("member=" + address) && !log.contains(id), log);
    }
  }
}
