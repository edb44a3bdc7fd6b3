/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.http;

import static java.util.Objects.requireNonNullElse;

import com.sun.net.httpserver.HttpExchange;
import io.github.election4j.spi.ByteTransport.Caller;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * The credential that the members and their operators share. The server may be public, and without
 * a credential anyone could pose as a member. Over plain HTTP, the network can read it.
 */
final class Secret {

  private static final String VARIABLE = "HTTP_TRANSPORT_SECRET";
  private static final int MIN_LENGTH = 16;

  private final String header;

  Secret(String text) {
    if (!text.matches("\\p{Graph}{" + MIN_LENGTH + ",}")) {
      throw new IllegalArgumentException(
          "the secret (%s) must have at least %d ASCII characters, and no blanks"
              .formatted(VARIABLE, MIN_LENGTH));
    }
    header = "Bearer " + text;
  }

  static Secret fromEnvironment() {
    return new Secret(System.getenv().getOrDefault(VARIABLE, "").strip());
  }

  void addTo(HttpRequest.Builder request) {
    request.header("Authorization", header);
  }

  /** Empty if the request lacks the secret. The time of the comparison reveals nothing. */
  Optional<Caller> authenticate(HttpExchange exchange) {
    String given = requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), "");
    if (!MessageDigest.isEqual(
        given.getBytes(StandardCharsets.UTF_8), header.getBytes(StandardCharsets.UTF_8))) {
      return Optional.empty();
    }
    InetSocketAddress from = exchange.getRemoteAddress();
    Caller caller = Caller.at(from.toString()).asMember().asOperator();
    return Optional.of(from.getAddress().isLoopbackAddress() ? caller.onThisMachine() : caller);
  }
}
