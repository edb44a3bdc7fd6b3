/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.github.election4j.examples.http.HttpTransport;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.ManualElection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the JDK server's objects for connections in the heap, so no other server may run. */
@DisplayName("The examples' servers, after 2,000 clients have reset their connections")
@Tag("thorough")
@Isolated
class ResetConnectionsTest {

  private static final int CLIENTS = 2_000;

  /** Below the shortest backlog, beyond which a client would wait a second for its connection. */
  private static final int BATCH = 25;

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Pattern CONNECTIONS =
      Pattern.compile("(\\d+) +\\d+ +sun\\.net\\.httpserver\\.HttpConnection\\s");

  @TempDir private Path folder;

  private final ManualElection member = new ManualElection("a").grant();

  @AfterEach
  void close() {
    member.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST / HTTP/1.1\r\nContent-Length: 5\r\n\r\nentry",
        "POST / HTTP/1.1\r\nContent-Length: 5\r\n\r\nen",
        "GET /leader HTTP/1.1\r\n\r\n"
      })
  @DisplayName("The active/standby service holds none of them, and counts no failed job")
  void standbyService(String request) throws IOException {
    URI address = ServiceProcess.freeAddress();
    HttpServer server =
        StandbyService.listen(address, new StandbyService(member, CountingStore::new));
    try {
      assertReleases(address.getPort(), request);
      assertEquals(0, member.tasks().failures());
    } finally {
      server.stop(0);
    }
  }

  @Test
  @DisplayName("The probes hold none of them")
  void health() throws IOException {
    try (Health health = new Health(member, 0)) {
      assertReleases(health.port(), "GET /alive HTTP/1.1\r\n\r\n");
    }
  }

  @Test
  @DisplayName("The metrics hold none of them")
  void metrics() throws IOException {
    HttpServer server = Metrics.serve(member, new InetSocketAddress(LOOPBACK, 0));
    try {
      assertReleases(server.getAddress().getPort(), "GET /metrics HTTP/1.1\r\n\r\n");
    } finally {
      server.stop(0);
    }
  }

  @Test
  @DisplayName("The HTTP transport holds none of them")
  void transport() throws Exception {
    String secret = "a-secret-for-this-test";
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(secret.getBytes(US_ASCII), mac.getAlgorithm()));
    String request =
        "POST /election/ HTTP/1.1\r\nElection-Signature: %s\r\nContent-Length: 4\r\n\r\ncall"
            .formatted(HexFormat.of().formatHex(mac.doFinal("call".getBytes(US_ASCII))));
    HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    server.start();
    int port = server.getAddress().getPort();
    AtomicInteger calls = new AtomicInteger();
    ByteTransport.Handler echo =
        (bytes, _) -> {
          calls.incrementAndGet();
          return bytes;
        };
    try (var _ = new HttpTransport(server, secret).serve("127.0.0.1:" + port, echo)) {
      assertReleases(port, request);
      assertTrue(calls.get() > 0, "the transport has refused the signature");
    } finally {
      server.stop(0);
    }
  }

  private void assertReleases(int port, String request) throws IOException {
    long before = connections();
    for (int client = 1; client <= CLIENTS; client++) {
      try (Socket socket = new Socket(LOOPBACK, port)) {
        socket.setSoLinger(true, 0);
        socket.getOutputStream().write(request.getBytes(US_ASCII));
      }
      if (client % BATCH == 0) {
        awaitAccepted(port);
      }
    }
    Await.until(
        "the server holds no connection",
        () -> connections() <= before,
        () -> connections() - before + " connections");
  }

  /** The server accepts in order, so its answer shows that it has accepted all earlier clients. */
  private static void awaitAccepted(int port) throws IOException {
    try (Socket socket = new Socket(LOOPBACK, port)) {
      socket.getOutputStream().write("GET /leader HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
      assertTrue(socket.getInputStream().readAllBytes().length > 0);
    }
  }

  private long connections() {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String pid = Long.toString(ProcessHandle.current().pid());
    try {
      // A pipe would deadlock, because this JVM stops its threads while it writes the histogram.
      Path file = folder.resolve("histogram");
      ProcessBuilder command = new ProcessBuilder(jcmd, pid, "GC.class_histogram");
      command.redirectOutput(file.toFile()).start().onExit().join();
      String histogram = Files.readString(file);
      assertTrue(histogram.contains("java.lang.String"), histogram);
      Matcher row = CONNECTIONS.matcher(histogram);
      return row.find() ? Long.parseLong(row.group(1)) : 0;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
