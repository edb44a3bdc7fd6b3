/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.examples.ServiceProcess.Command;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Three persistent members with TLS. Their lease outlasts a stall, so only the test moves it. */
@DisplayName("The active/standby service in three processes")
@Tag("thorough")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
class StandbyServiceProcessTest {

  private static final int HELD_REQUESTS = 3;
  private static final int NO_REPLY = -1;

  @TempDir private Path folder;

  private final HttpClient client =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
  private final List<ServiceProcess> processes = new ArrayList<>();
  private List<String> addresses;

  @AfterEach
  void end() {
    processes.forEach(ServiceProcess::close);
    client.shutdownNow();
    processes.forEach(each -> assertEquals(0, each.count(RecordingStore.FAULT), each::toString));
  }

  @Test
  @DisplayName("SIGTERM fails no request that has begun, and the store is closed after the last")
  void sigterm() throws Exception {
    ServiceProcess leader = startCluster();
    List<CompletableFuture<Integer>> held = hold(leader);

    leader.signal("TERM");
    Await.until("the leader refuses new requests", () -> post(leader, "entry").join() == 503);
    assertEquals(Optional.of(leader), redirectOf(without(leader).getFirst()));
    assertEquals(1, openStores(leader), leader::toString);
    leader.send(Command.RELEASE);

    held.forEach(status -> assertEquals(200, status.join(), leader::toString));
    leader.awaitExit();
    assertEquals(0, openStores(leader), leader::toString);
    awaitLeader(without(leader));
  }

  @Test
  @DisplayName("After SIGKILL a standby serves, and the restarted member redirects to it")
  void sigkill() throws Exception {
    ServiceProcess killed = startCluster();
    List<CompletableFuture<Integer>> held = hold(killed);

    killed.close();
    held.forEach(status -> assertEquals(NO_REPLY, status.join()));
    awaitLeader(without(killed));

    start(killed.id);
    awaitLeader(without(killed));
  }

  @Test
  @DisplayName("After a pause, the old leader fails its requests, closes its store and redirects")
  void pause() throws Exception {
    ServiceProcess paused = startCluster();
    List<CompletableFuture<Integer>> held = hold(paused);

    paused.signal("STOP");
    ServiceProcess next = awaitLeader(without(paused));
    paused.signal("CONT");

    held.forEach(status -> assertEquals(500, status.join(), paused::toString));
    Await.until("the store is closed", () -> openStores(paused) == 0, paused::toString);
    assertEquals(next, awaitLeader(processes));
  }

  @Test
  @DisplayName("The example's own main method serves requests, and closes its store on SIGTERM")
  void ownMain() throws Exception {
    Map<String, String> variables = Map.of("ELECTION_REPLICAS", FreePorts.nextAddress());
    ServiceProcess sole = new ServiceProcess(StandbyService.class, "sole", variables, folder);
    processes.add(sole);
    awaitLeader(processes);
    assertEquals(400, post(sole, "").join());

    sole.signal("TERM");
    sole.awaitExit();

    assertTrue(sole.count("entries in term ") > 0, sole::toString);
  }

  private ServiceProcess startCluster() throws Exception {
    addresses = ClusterKind.TLS.create(folder);
    for (String id : List.of("a", "b", "c")) {
      start(id);
    }
    return awaitLeader(processes);
  }

  private ServiceProcess start(String id) throws IOException {
    Map<String, String> variables =
        Map.of(
            "ELECTION_ID", id,
            "ELECTION_MEMBERS", "a=%s,b=%s,c=%s".formatted(addresses.toArray()),
            "ELECTION_STATE", folder.resolve(id).toString(),
            "ELECTION_TLS_CERT", folder.resolve("member.pem").toString(),
            "ELECTION_TLS_CA", folder.resolve("ca.pem").toString(),
            "ELECTION_LEASE", "5s");
    processes.add(new ServiceProcess(ServiceProcess.Recorded.class, id, variables, folder));
    return processes.getLast();
  }

  /**
   * A request can load and close a store before the task has begun, so the number of loads varies,
   * but the number of open stores does not.
   */
  private static long openStores(ServiceProcess process) {
    return process.count("loaded") - process.count("closed");
  }

  private List<ServiceProcess> without(ServiceProcess gone) {
    return processes.stream().filter(each -> each != gone).toList();
  }

  /** Returns the process that serves, once the other given processes redirect to it. */
  private ServiceProcess awaitLeader(List<ServiceProcess> running) {
    List<ServiceProcess> found = new ArrayList<>();
    Await.until(
        "one serves, and the others redirect to it",
        () -> {
          running.stream()
              .filter(each -> post(each, "entry").join() == 200)
              .filter(leader -> allRedirectTo(leader, running))
              .forEach(found::add);
          return !found.isEmpty();
        },
        () -> running);
    return found.getFirst();
  }

  private boolean allRedirectTo(ServiceProcess leader, List<ServiceProcess> running) {
    return running.stream()
        .allMatch(each -> each == leader || redirectOf(each).equals(Optional.of(leader)));
  }

  private Optional<ServiceProcess> redirectOf(ServiceProcess standby) {
    Optional<String> location =
        send(standby, "entry")
            .thenApply(response -> response.headers().firstValue("Location"))
            .exceptionally(noReply -> Optional.empty())
            .join();
    return processes.stream()
        .filter(each -> location.equals(Optional.of(each.address + "/")))
        .findFirst();
  }

  /** Returns the future statuses of requests that have begun, beside a job that has begun too. */
  private List<CompletableFuture<Integer>> hold(ServiceProcess leader) throws IOException {
    leader.send(Command.HOLD);
    Await.until("a job has begun", () -> leader.count("holding job") > 0, leader::toString);
    List<CompletableFuture<Integer>> held =
        Stream.generate(() -> post(leader, RecordingStore.HELD)).limit(HELD_REQUESTS).toList();
    Await.until(
        "the requests have begun",
        () -> leader.count("holding request") == HELD_REQUESTS,
        leader::toString);
    return held;
  }

  private CompletableFuture<Integer> post(ServiceProcess process, String entry) {
    return send(process, entry)
        .thenApply(HttpResponse::statusCode)
        .exceptionally(noReply -> NO_REPLY);
  }

  private CompletableFuture<HttpResponse<Void>> send(ServiceProcess process, String entry) {
    return client.sendAsync(
        HttpRequest.newBuilder(process.address.resolve("/"))
            .POST(HttpRequest.BodyPublishers.ofString(entry))
            .timeout(Await.TIMEOUT)
            .build(),
        HttpResponse.BodyHandlers.discarding());
  }
}
