/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The standby's forwarder")
class ForwarderTest {

  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
  private static final int MAX_REPLY_BYTES = 10;

  private final List<AutoCloseable> opened = new ArrayList<>();
  private final List<String> received = new CopyOnWriteArrayList<>();
  private Duration connectTimeout = Await.TIMEOUT;
  private Duration replyTimeout = Await.TIMEOUT;

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  /** Returns the port of a new server. */
  private int serve(HttpHandler handler) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0, "/", handler);
    server.start();
    opened.add(() -> server.stop(0));
    return server.getAddress().getPort();
  }

  private ServerSocket listen() throws IOException {
    ServerSocket listener = new ServerSocket(0, 1, LOOPBACK);
    opened.add(listener);
    return listener;
  }

  /** Sends a request with the body "entry" to a standby, and returns the whole response. */
  private String forward(int leaderPort, String head) throws IOException {
    Forwarder forwarder = new Forwarder(connectTimeout, replyTimeout, MAX_REPLY_BYTES);
    Optional<String> leader = Optional.of("http://127.0.0.1:" + leaderPort + "/");
    int standby =
        serve(http -> {
          try (http) {
            forwarder.forward(http, http.getRequestBody().readAllBytes(), leader);
          }
        });
    try (Socket socket = new Socket(LOOPBACK, standby)) {
      String request = head + "\r\nHost: b\r\nConnection: close\r\nContent-Length: 5\r\n\r\nentry";
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }

  private static void assertStatus(int expected, String response) {
    assertTrue(response.startsWith("HTTP/1.1 " + expected), response);
  }

  /** Starts a leader that records each request, and answers it with {@code reply}. */
  private int leader(int status, String reply) throws IOException {
    return serve(http -> {
      try (http) {
        received.add(
            "%s %s %s %s %s"
                .formatted(
                    http.getRequestMethod(),
                    http.getRequestURI(),
                    http.getRequestHeaders().get("Authorization"),
                    http.getRequestHeaders().get("Proxy-Authorization"),
                    new String(http.getRequestBody().readAllBytes(), US_ASCII)));
        http.getResponseHeaders().add("Location", "/elsewhere");
        http.sendResponseHeaders(status, 0);
        http.getResponseBody().write(reply.getBytes(US_ASCII));
      }
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {201, 307, 503})
  @DisplayName("The request and the reply arrive unchanged, without the headers of a connection")
  void passesOn(int status) throws IOException {
    String head = "PUT /orders/7?q=a%20b HTTP/1.1\r\nAuthorization: t\r\nProxy-Authorization: p";

    String response = forward(leader(status, "reply"), head);

    assertEquals(List.of("PUT /orders/7?q=a%20b [t] null entry"), received);
    assertStatus(status, response);
    assertTrue(response.contains("\r\nLocation: /elsewhere\r\n"), response);
    assertTrue(response.endsWith("\r\n\r\nreply"), response);
  }

  @Test
  @DisplayName("A path that would name another host gets 400, and is sent nowhere")
  void otherHost() throws IOException {
    String path = "%2F@127.0.0.1:" + leader(200, "") + "/";

    assertStatus(400, forward(leader(200, ""), "POST " + path + " HTTP/1.1"));
    assertEquals(List.of(), received);
  }

  @Test
  @DisplayName("A request with a header that cannot be sent gets 503")
  void invalidHeader() throws IOException {
    assertStatus(503, forward(leader(200, ""), "POST / HTTP/1.1\r\nAuthorization: x\u0001y"));
    assertEquals(List.of(), received);
  }

  @Test
  @DisplayName("A reply of the largest size arrives, and a larger reply becomes 502")
  void largeReply() throws IOException {
    assertStatus(200, forward(leader(200, "x".repeat(MAX_REPLY_BYTES)), "POST / HTTP/1.1"));
    assertStatus(502, forward(leader(200, "x".repeat(MAX_REPLY_BYTES + 1)), "POST / HTTP/1.1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nre"})
  @DisplayName("If the reply is missing or incomplete at the timeout, the client gets 502")
  void slowReply(String start) throws Exception {
    replyTimeout = Duration.ofSeconds(1);
    ServerSocket leader = listen();
    Thread.startVirtualThread(
        new FutureTask<>(() -> {
          try (Socket connection = leader.accept()) {
            connection.getInputStream().read();
            connection.getOutputStream().write(start.getBytes(US_ASCII));
            return connection.getInputStream().readAllBytes();
          }
        }));

    assertStatus(502, forward(leader.getLocalPort(), "POST / HTTP/1.1"));
  }

  @Test
  @DisplayName("If the leader refuses the connection, the client gets 503")
  void refused() throws IOException {
    assertStatus(503, forward(ServiceProcess.freeAddress().getPort(), "POST / HTTP/1.1"));
  }

  @Test
  @DisplayName("If the leader does not answer the attempt to connect, the client gets 503")
  void unreachable() throws IOException {
    connectTimeout = Duration.ofMillis(200);
    ServerSocket leader = listen();
    try {
      // The kernel drops further attempts once the listener's backlog is full.
      while (opened.size() < 100) {
        Socket waiting = new Socket();
        opened.add(waiting);
        waiting.connect(leader.getLocalSocketAddress(), 500);
      }
    } catch (SocketTimeoutException | ConnectException full) {
      // Windows refuses them instead.
    }

    assertStatus(503, forward(leader.getLocalPort(), "POST / HTTP/1.1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "GET", "HEAD"})
  @DisplayName("If the leader dies after it has received the request, the client gets 502")
  void crash(String method) throws IOException {
    ServerSocket leader = listen();
    Thread.startVirtualThread(
        new FutureTask<>(() -> {
          try (Socket connection = leader.accept();
              leader) {
            return connection.getInputStream().read();
          }
        }));

    assertStatus(502, forward(leader.getLocalPort(), method + " / HTTP/1.1"));
  }
}
