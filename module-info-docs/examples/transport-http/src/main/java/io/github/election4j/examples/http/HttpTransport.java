/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import io.github.election4j.spi.ByteTransport;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;

/**
 * Adds one route to a server of the application. A request is a POST to {@code HOST:PORT/election},
 * and the response contains the reply.
 */
public final class HttpTransport implements ByteTransport {

  private static final String ROUTE = "/election";

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Optional<HttpServer> shared;
  private final Secret secret;

  /**
   * Uses the application's server, which must give each request its own thread. With an {@link
   * HttpsServer}, the calls use HTTPS too.
   *
   * @param server listens on the port of this member's address
   * @param secret the same for all members, with at least 16 characters
   */
  public HttpTransport(HttpServer server, String secret) {
    this.shared = Optional.of(server);
    this.secret = new Secret(secret);
  }

  /** For {@code ServiceLoader} and the command. Starts a server if it needs one. */
  public HttpTransport() {
    this.shared = Optional.empty();
    this.secret = Secret.fromEnvironment();
  }

  @Override
  public String name() {
    return "http";
  }

  @Override
  public byte[] call(String address, byte[] request, Duration timeout) throws Exception {
    String scheme = shared.orElse(null) instanceof HttpsServer ? "https://" : "http://";
    HttpRequest.Builder post = HttpRequest.newBuilder(URI.create(scheme + address + ROUTE));
    secret.addTo(post.timeout(timeout).POST(BodyPublishers.ofByteArray(request)));
    HttpResponse<InputStream> response = client.send(post.build(), BodyHandlers.ofInputStream());
    try (InputStream body = response.body()) {
      if (response.statusCode() != 200) {
        throw new IOException(address + " answers with HTTP status " + response.statusCode());
      }
      return body.readNBytes(maxMessageBytes() + 1);
    }
  }

  @Override
  public AutoCloseable serve(String address, Handler handler) throws IOException {
    if (shared.isPresent()) {
      shared.get().createContext(ROUTE, exchange -> answer(exchange, handler));
      return () -> shared.get().removeContext(ROUTE);
    }
    URI url = URI.create("http://" + address);
    HttpServer own = HttpServer.create(new InetSocketAddress(url.getHost(), url.getPort()), 256);
    own.createContext(ROUTE, exchange -> answer(exchange, handler));
    own.setExecutor(Thread::startVirtualThread);
    own.start();
    return () -> own.stop(0);
  }

  private void answer(HttpExchange exchange, Handler handler) throws IOException {
    try (exchange) {
      Optional<Caller> caller = secret.authenticate(exchange);
      if (caller.isEmpty()) {
        exchange.sendResponseHeaders(403, -1);
        return;
      }
      byte[] request = exchange.getRequestBody().readNBytes(maxMessageBytes() + 1);
      byte[] reply = handler.handle(request, caller.get());
      exchange.sendResponseHeaders(200, reply.length);
      exchange.getResponseBody().write(reply);
    }
  }
}
