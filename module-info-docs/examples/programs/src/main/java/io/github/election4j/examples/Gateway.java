/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.github.election4j.Member;
import io.github.election4j.transport.socket.SocketTransport;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Forwards HTTP requests to the leader, from a process that is not a member. The service of a
 * member that does not lead must answer 503 without doing the work, as {@link Health} does.
 */
final class Gateway implements HttpHandler, AutoCloseable {

  private static final int NOT_LEADER = 503;
  private static final int BAD_GATEWAY = 502;
  private static final int TOO_LARGE = 413;
  private static final int NO_BODY = -1;
  private static final int MAX_BODY_BYTES = 1 << 20;
  private static final int ATTEMPTS = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final HttpClient client =
      HttpClient.newBuilder()
          .proxy(HttpClient.Builder.NO_PROXY)
          .connectTimeout(Duration.ofSeconds(2))
          .build();
  private final String group;
  private final List<Member> members;
  private final Map<String, URI> services;

  /** Kept until a request fails, because each search connects to all members. */
  private volatile Optional<URI> leader = Optional.empty();

  /** {@code services} has the HTTP address of each member, such as http://a:8080, by its id. */
  Gateway(String group, List<Member> members, Map<String, URI> services) {
    this.group = group;
    this.members = members;
    this.services = services;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
      int status = body.length > MAX_BODY_BYTES ? TOO_LARGE : NOT_LEADER;
      try {
        for (int attempt = 0; status == NOT_LEADER && attempt < ATTEMPTS; attempt++) {
          Optional<HttpResponse<byte[]>> response = forward(exchange, body);
          if (response.isPresent()) {
            reply(exchange, response.get());
            return;
          }
        }
      } catch (TimeoutException noLeader) {
        status = NOT_LEADER;
      } catch (IOException perhapsDone) {
        // The leader may have done the work, so only the caller can decide to repeat it.
        status = BAD_GATEWAY;
      }
      exchange.sendResponseHeaders(status, NO_BODY);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  /** Empty if the request was certainly not executed. */
  private Optional<HttpResponse<byte[]>> forward(HttpExchange exchange, byte[] body)
      throws IOException, InterruptedException, TimeoutException {
    Optional<URI> known = leader;
    URI service = known.isPresent() ? known.get() : findLeader();
    // Only path and query are the caller's, so that it cannot choose another host.
    URI asked = exchange.getRequestURI();
    String query = asked.getRawQuery() == null ? "" : "?" + asked.getRawQuery();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(service + asked.getRawPath() + query))
            .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body))
            .timeout(TIMEOUT);
    Optional.ofNullable(exchange.getRequestHeaders().getFirst("Content-Type"))
        .ifPresent(type -> request.header("Content-Type", type));
    Optional<HttpResponse<byte[]>> response = Optional.empty();
    try {
      response =
          Optional.of(client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray()))
              .filter(answer -> answer.statusCode() != NOT_LEADER);
      return response;
    } catch (ConnectException | HttpConnectTimeoutException notSent) {
      return Optional.empty();
    } finally {
      leader = response.map(answered -> service);
    }
  }

  private URI findLeader() throws InterruptedException, TimeoutException {
    String id = SocketTransport.findLeader(group, members, TIMEOUT).id();
    return Objects.requireNonNull(services.get(id), () -> "no service is given for " + id);
  }

  private static void reply(HttpExchange exchange, HttpResponse<byte[]> response)
      throws IOException {
    response
        .headers()
        .firstValue("Content-Type")
        .ifPresent(type -> exchange.getResponseHeaders().set("Content-Type", type));
    byte[] body = response.body();
    exchange.sendResponseHeaders(response.statusCode(), body.length == 0 ? NO_BODY : body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    client.close();
  }
}
