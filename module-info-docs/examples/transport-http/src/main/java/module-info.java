/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/** Carries the messages of an election over HTTP, under the name {@code http}. */
module io.github.election4j.examples.http {
  requires transitive io.github.election4j;
  requires java.net.http;
  requires transitive jdk.httpserver;

  exports io.github.election4j.examples.http;

  provides io.github.election4j.spi.TransportProvider with
      io.github.election4j.examples.http.HttpTransport;
}
