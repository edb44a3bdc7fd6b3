/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.ByteTransportContract;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.net.BindException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The build sets the environment variable with the secret. */
@DisplayName("The ByteTransport contract, applied to the HTTP example transport")
class HttpTransportTest extends ByteTransportContract {

  @Override
  protected ByteTransport newTransport() {
    return new HttpTransport();
  }

  @Override
  protected String freshAddress() {
    return FreePorts.nextAddress();
  }

  @Test
  @DisplayName(
      "The HTTP transport rejects a request without the shared secret, and does not affect other"
          + " routes of the same server")
  void sharedServer() throws Exception {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    String address = "127.0.0.1:" + server.getAddress().getPort();
    HttpTransport member = new HttpTransport(server, "a-secret-for-this-test");
    byte[] request = {1, 2};
    try {
      AutoCloseable route = member.serve(address, (bytes, caller) -> bytes);
      assertArrayEquals(request, member.call(address, request, Await.TIMEOUT));
      assertEquals(403, statusOf(address + "/election/"));
      assertThrows(IOException.class, () -> newTransport().call(address, request, Await.TIMEOUT));

      assertEquals(204, statusOf(address + "/elections/2026"));
      assertThrows(
          BindException.class, () -> member.serve("127.0.0.1:1", (bytes, caller) -> bytes));
      route.close();
      assertEquals(204, statusOf(address + "/election/"));
      assertEquals(204, statusOf(address + "/orders"));
    } finally {
      server.stop(0);
    }
  }

  @Test
  @DisplayName("A call bypasses the JVM's proxy, and its headers do not contain the secret")
  void secretStaysPrivate() throws Exception {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange
              .getResponseBody()
              .write(
                  exchange
                      .getRequestHeaders()
                      .values()
                      .toString()
                      .getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    ProxySelector usual = ProxySelector.getDefault();
    ProxySelector.setDefault(
        ProxySelector.of(new InetSocketAddress("127.0.0.1", FreePorts.next())));
    try {
      String address = "127.0.0.1:" + server.getAddress().getPort();
      byte[] reply =
          new HttpTransport(server, "a-secret-for-this-test")
              .call(address, new byte[1], Await.TIMEOUT);

      String headers = new String(reply, StandardCharsets.UTF_8);
      assertTrue(headers.contains(address) && !headers.contains("a-secret"), headers);
    } finally {
      ProxySelector.setDefault(usual);
      server.stop(0);
    }
  }

  @Test
  @DisplayName("The HTTP transport refuses a host name with an underscore")
  void underscore() {
    assertTrue(newTransport().addressFault("report_1:80").orElseThrow().contains("underscore"));
  }

  private static int statusOf(String place) throws IOException {
    return ((HttpURLConnection) URI.create("http://" + place).toURL().openConnection())
        .getResponseCode();
  }
}
