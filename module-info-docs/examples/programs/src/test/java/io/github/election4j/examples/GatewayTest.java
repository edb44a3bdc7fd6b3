/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.github.election4j.Election;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The gateway example")
class GatewayTest {

  private static final String HOST = "127.0.0.1";

  private final List<HttpServer> servers = new ArrayList<>();
  private final List<Election> elections = new ArrayList<>();

  @AfterEach
  void close() {
    Election.closeAll(elections);
    servers.forEach(server -> server.stop(0));
  }

  @Test
  @DisplayName(
      "The gateway example forwards HTTP requests to the current leader, even after a hand-over"
          + " or after the leader has stopped")
  void forwards() throws Exception {
    List<Member> members = members();
    Map<String, URI> services = new HashMap<>();
    for (Member member : members) {
      Election election =
          Election.builder(member.id())
              .members(members)
              .transport("socket")
              .timing(Timing.SHARED)
              .eligible(elections.isEmpty())
              .rehearse(false)
              .volatileVotes()
              .start();
      elections.add(election);
      services.put(member.id(), serve(exchange -> work(election, exchange)));
    }
    try (Gateway gateway = new Gateway("default", members, services);
        HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(serve(gateway).resolve("/orders?id=1"))
              .POST(HttpRequest.BodyPublishers.ofString("tea"))
              .build();
      assertEquals("a /orders?id=1 tea", send(client, request));
      elections.get(0).eligible(false);
      Await.until("a has stopped leading", () -> !elections.get(0).isLeader());
      elections.get(1).eligible(true);
      assertEquals("b /orders?id=1 tea", send(client, request));
      servers.get(1).stop(0);
      elections.get(1).close();
      elections.get(2).eligible(true);
      assertEquals("c /orders?id=1 tea", send(client, request));
    }
  }

  private static String send(HttpClient client, HttpRequest request) throws Exception {
    return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  private static void work(Election election, HttpExchange exchange) throws IOException {
    try (exchange) {
      String asked = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String id = election.status().memberId();
      byte[] body = (id + " " + exchange.getRequestURI() + " " + asked).getBytes(UTF_8);
      // Without a kept connection the gateway meets a stopped server at the connect.
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(election.isLeader() ? 200 : 503, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private URI serve(HttpHandler handler) throws IOException {
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", handler);
    servers.add(server);
    server.start();
    return URI.create("http://" + HOST + ":" + server.getAddress().getPort());
  }

  private static List<Member> members() {
    return Stream.of("a", "b", "c")
        .map(id -> Member.of(id, HOST + ":" + FreePorts.next()))
        .toList();
  }
}
