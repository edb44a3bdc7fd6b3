/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.github.election4j.Election;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Shows how to test a redirect: the members are in memory, and the HTTP servers are real. */
@DisplayName("The active/standby service")
class StandbyServiceTest {

  private final HttpClient client =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
  private final Map<String, HttpServer> servers = new HashMap<>();
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private InMemoryCluster cluster;

  /** While this is true, no store can be loaded. */
  private volatile boolean isDatabaseDown;

  /** Starts three services, none of which may lead yet. The lease outlasts a pause of the JVM. */
  @BeforeEach
  void start() throws IOException {
    for (String id : List.of("a", "b", "c")) {
      servers.put(id, HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0));
    }
    cluster =
        InMemoryCluster.builder()
            .member("a")
            .member("b")
            .member("c")
            .each((id, member) ->
                member.serviceAddress(addressOf(id)).eligible(false).lease(Duration.ofSeconds(6)))
            .start();
    servers.forEach((id, server) -> {
      server.createContext("/", new StandbyService(cluster.member(id), addressOf(id), this::load));
      server.start();
    });
  }

  @AfterEach
  void stop() {
    cluster.close();
    servers.values().forEach(server -> server.stop(0));
    client.close();
  }

  private Store load(long term) throws IOException {
    if (isDatabaseDown) {
      throw new IOException("on purpose");
    }
    return new RecordingStore(term, lines::add);
  }

  private String addressOf(String id) {
    return "http://127.0.0.1:" + servers.get(id).getAddress().getPort();
  }

  private void elect(String id) {
    cluster.member(id).eligible(true);
    Await.until(id + " leads", cluster.member(id)::isLeader);
    Optional<String> address = Optional.of(addressOf(id));
    Await.until(
        "all know its address",
        () ->
            cluster.members().stream()
                .map(Election::leaderServiceAddress)
                .allMatch(address::equals));
  }

  private HttpResponse<Void> post(String id, String entry)
      throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(URI.create(addressOf(id) + "/entries?tag=x%20y"))
            .POST(HttpRequest.BodyPublishers.ofString(entry))
            .build(),
        HttpResponse.BodyHandlers.discarding());
  }

  private void assertRedirects(String standby, String leader) throws Exception {
    HttpResponse<Void> response = post(standby, "entry");
    assertEquals(307, response.statusCode());
    assertEquals(
        Optional.of(addressOf(leader) + "/entries?tag=x%20y"),
        response.headers().firstValue("Location"));
  }

  @Test
  @DisplayName("A standby answers 503 without a leader, and then redirects to each new leader")
  void redirects() throws Exception {
    assertEquals(503, post("b", "entry").statusCode());

    elect("a");
    assertRedirects("b", "a");
    assertEquals(200, post("a", "entry").statusCode());

    cluster.member("c").eligible(true);
    cluster.member("a").eligible(false);
    elect("c");
    assertRedirects("a", "c");
    assertRedirects("b", "c");
  }

  @Test
  @DisplayName("A request cannot choose the host to which it is redirected")
  void otherHost() throws Exception {
    elect("a");
    InetSocketAddress standby = servers.get("b").getAddress();
    try (Socket socket = new Socket(standby.getAddress(), standby.getPort())) {
      String request = "GET %2F@other.example HTTP/1.1\r\nHost: b\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(US_ASCII));

      String response = new String(socket.getInputStream().readAllBytes(), US_ASCII);
      assertTrue(response.startsWith("HTTP/1.1 4"), response);
    }
  }

  @Test
  @DisplayName("A request that fails for its own reasons does not count as a failed job")
  void invalidRequest() throws Exception {
    elect("a");

    assertEquals(400, post("a", " ").statusCode());
    assertEquals(413, post("a", "x".repeat((1 << 16) + 1)).statusCode());

    assertEquals(200, post("a", "entry").statusCode());
    assertEquals(0, cluster.member("a").tasks().failures());
  }

  @Test
  @DisplayName("While the load fails, the leader answers 500. It serves again when a load succeeds")
  void failedLoad() throws Exception {
    isDatabaseDown = true;
    elect("a");
    assertEquals(500, post("a", "entry").statusCode());
    assertEquals(List.of(), lines);

    isDatabaseDown = false;

    assertEquals(200, post("a", "entry").statusCode());
  }
}
