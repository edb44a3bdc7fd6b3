/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.event.EventLine;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.ElectionImage.Result;
import io.github.election4j.cli.testkit.PodApi;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Replicas that discover each other through the Kubernetes API")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
@Tag("thorough")
class PodsProcessTest {

  private final List<ElectionImage> replicas = new ArrayList<>();

  @TempDir private Path folder;
  private PodApi api;
  private int port;

  @BeforeEach
  void startApi() throws Exception {
    api = new PodApi(folder, 3);
    port = FreePorts.next();
  }

  @AfterEach
  void stop() throws Exception {
    replicas.forEach(ElectionImage::close);
    api.close();
  }

  private ElectionImage startIn(int pod, String line) throws Exception {
    return api.startIn(
        pod,
        List.of(
            "%s --replicas kubernetes:app=report,tier=worker:%d"
                .formatted(line, port)
                .split(" ", -1)));
  }

  private Result runIn(int pod, String line) throws Exception {
    try (ElectionImage command = startIn(pod, line)) {
      return command.awaitEnd();
    }
  }

  /** Repeats the command until it succeeds, because a leader refuses it while not yet active. */
  private void transferTo(String pod) throws Exception {
    long start = System.nanoTime();
    Result transfer;
    do {
      transfer = runIn(1, "transfer --to " + pod);
    } while (transfer.status() == 1 && System.nanoTime() - start < Await.TIMEOUT.toNanos());
    assertEquals(0, transfer.status(), transfer::toString);
  }

  private static long awaitLeadership(ElectionImage replica) throws Exception {
    return EventLine.fromJson(replica.awaitLine(line -> line.contains("leadership-gained"))).term();
  }

  @Test
  @DisplayName(
      "Replicas that discover each other through the Kubernetes API elect a leader, and can fail"
          + " over while the API server is down")
  void elects() throws Exception {
    for (int pod = 1; pod <= 3; pod++) {
      replicas.add(startIn(pod, "run --json"));
    }
    for (ElectionImage replica : replicas) {
      replica.awaitLine(line -> line.contains("leader-elected"));
    }
    transferTo("report-2");
    long term = awaitLeadership(replicas.get(1));

    String status = String.join("\n", runIn(1, "status --timeout 10s").output());
    assertTrue(status.matches("(?s)POD +ADDRESS.*\nreport-3 +127.0.0.3:" + port + " .*"), status);
    String json = runIn(1, "status --timeout 10s --json").output().getFirst();
    assertTrue(json.contains("\"pod\":\"report-3\""), json);

    api.stop();
    Result health = runIn(3, "health --timeout 10s --replica-address 127.0.0.3");
    assertEquals(0, health.status(), health::toString);
    assertEquals(List.of(), health.notices());
    Result withoutList = runIn(1, "status --timeout 10s");
    assertTrue(
        withoutList.notices().toString().contains("the pods cannot be listed: the API server"),
        withoutList::toString);
    assertTrue(
        withoutList.output().toString().contains("127.0.0.3:" + port), withoutList::toString);

    replicas.get(1).close();
    replicas
        .getFirst()
        .awaitLine(line ->
            line.contains("leader-elected")
                && !line.contains("127.0.0.2")
                && EventLine.fromJson(line).term() > term);
    ElectionImage.signal("TERM", replicas.getFirst().process().pid());
    String log = replicas.getFirst().awaitEnd().messages().toString();
    assertTrue(log.contains("the replicas of kubernetes:app=report,tier=worker:"), log);
    assertFalse(log.contains("signature"), log);
  }

  @Test
  @DisplayName(
      "The election command rejects --replicas kubernetes:... if it runs outside a pod or if the"
          + " port is missing")
  void refuses() throws Exception {
    for (String subcommand : List.of("run", "status")) {
      ProcessBuilder builder =
          new ProcessBuilder(
              ElectionImage.words(List.of(subcommand, "--replicas", "kubernetes:app=report:1")));
      builder.environment().remove("KUBERNETES_SERVICE_HOST");
      try (ElectionImage outside = ElectionImage.start(builder)) {
        Result result = outside.awaitEnd();
        assertEquals(2, result.status(), result::toString);
        assertTrue(
            result.messages().toString().contains("KUBERNETES_SERVICE_HOST"), result::toString);
      }
      Result noPort = ElectionImage.run(subcommand, "--replicas", "kubernetes:app=report");
      assertEquals(2, noPort.status(), noPort::toString);
      assertTrue(
          noPort.messages().toString().contains("expected a label selector and a port"),
          noPort::toString);
    }
  }
}
