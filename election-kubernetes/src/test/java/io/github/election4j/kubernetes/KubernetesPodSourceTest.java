/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import static io.github.election4j.kubernetes.Samples.CLAIMS;
import static io.github.election4j.kubernetes.Samples.SIGNATURE;
import static io.github.election4j.kubernetes.Samples.page;
import static io.github.election4j.kubernetes.Samples.pod;
import static io.github.election4j.kubernetes.Samples.status;
import static io.github.election4j.kubernetes.Samples.token;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.election4j.spi.PodSource;
import io.github.election4j.spi.PodSource.OwnPod;
import io.github.election4j.spi.PodSource.Pod;
import io.github.election4j.testkit.TestAuthority;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each source gets its variables and its directory from the test, never from the machine. */
@Timeout(60)
@Isolated("one test removes a security provider from the JVM")
@DisplayName("The Kubernetes pod source")
class KubernetesPodSourceTest {

  private static final String LOOPBACK = "127.0.0.1";
  private static final String TOKEN = token(CLAIMS, SIGNATURE);
  private static final String ONE_POD = page("", pod("report-a", "10.0.0.1"));
  private static final Pod A = new Pod("uid-report-a", "report-a", "node-1", "10.0.0.1:7400");

  /** Starts just before it overflows, as {@code System.nanoTime()} may. */
  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 1);

  @TempDir Path directory;
  private ClusterAuthority authority;
  private MockApiServer server;
  private PodSource source;

  @BeforeEach
  void start() throws Exception {
    authority = new ClusterAuthority("kubernetes");
    write("ca.crt", authority.pem());
    write("token", TOKEN);
    server = new MockApiServer(LOOPBACK, authority.issue(LOOPBACK));
    source = sourceWith(server.environment(LOOPBACK));
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  @Test
  @DisplayName(
      "The Kubernetes pod source reads its own pod's name and UID from the service account token,"
          + " without an API request")
  void ownPod() throws IOException {
    assertEquals(new OwnPod("uid-report-a", "report-a"), source.ownPod());
    assertEquals(List.of(), server.requests());
  }

  @Test
  @DisplayName(
      "The Kubernetes pod source omits resourceVersion from its request, so that the API server"
          + " performs a consistent read")
  void request() throws IOException {
    server.reply(200, ONE_POD);

    assertEquals(List.of(A), source.list("app in (a,b),x!=&\r\n", 7400));
    assertEquals(
        List.of(
            List.of(
                "GET /api/v1/namespaces/shop/pods"
                    + "?labelSelector=app+in+%28a%2Cb%29%2Cx%21%3D%26%0D%0A"
                    + "&fieldSelector=status.phase%21%3DSucceeded%2Cstatus.phase%21%3DFailed"
                    + "&limit=500 HTTP/1.1",
                "Host: 127.0.0.1:" + server.port(),
                "Authorization: Bearer " + TOKEN,
                "Accept: application/json",
                "User-Agent: election4j",
                "Connection: close")),
        server.requests());
  }

  @Test
  @DisplayName(
      "The Kubernetes pod source reads all pages of a pod list, even empty pages, however the HTTP"
          + " body is framed")
  void pages() throws IOException {
    server.reply(200, page("a+b=", pod("report-a", "10.0.0.1")));
    server.reply(out -> out.write(Samples.chunked(page("c"), 7).getBytes(UTF_8)));
    server.reply(out -> {
      out.write(("HTTP/1.0 200 OK\r\n\r\n" + page("", pod("b", "10.0.0.2"))).getBytes(UTF_8));
      out.close();
    });

    assertEquals(List.of(A, new Pod("uid-b", "b", "node-1", "10.0.0.2:7400")), list());
    List<String> lines = server.requests().stream().map(List::getFirst).toList();
    assertEquals(lines.get(0).replace(" HTTP", "&continue=a%2Bb%3D HTTP"), lines.get(1));
    assertEquals(lines.get(0).replace(" HTTP", "&continue=c HTTP"), lines.get(2));
  }

  @Test
  @DisplayName(
      "A pod lookup fails, instead of continuing with inconsistent data, if the pod list expires"
          + " between two pages")
  void expired() {
    server.reply(200, page("next", pod("report-a", "10.0.0.1")));
    server.reply(410, "{\"kind\":\"Status\",\"metadata\":{\"continue\":\"inconsistent\"}}");

    assertFails("expired between two pages", this::list);
    assertEquals(2, server.requests().size());
  }

  @Test
  @DisplayName("A pod lookup fails if the connection is closed in the middle of the response body")
  void truncated() {
    server.reply(out -> {
      out.write(("HTTP/1.1 200 OK\r\n\r\n" + ONE_POD.substring(0, 200)).getBytes(UTF_8));
      out.close();
    });
    assertFails("ends too early", this::list);
  }

  @Test
  @DisplayName(
      "After the service account token is rotated, the pod source sends the new token without the"
          + " file's trailing newline")
  void tokenRotates() throws IOException {
    server.reply(200, ONE_POD);
    server.reply(200, ONE_POD);
    list();
    write("token", token(CLAIMS, "renewed") + "\r\n");
    list();

    assertEquals(
        "Authorization: Bearer " + token(CLAIMS, "renewed"), server.requests().get(1).get(2));
  }

  @Test
  @DisplayName(
      "The Kubernetes pod source rejects a rotated service account token that belongs to a"
          + " different pod")
  void tokenOfAnotherPod() throws IOException {
    OwnPod own = source.ownPod();
    write("token", token(CLAIMS.replace("uid-report-a", "other"), SIGNATURE));

    assertFails("belongs to another pod", this::list);
    assertEquals(own, source.ownPod());
  }

  @Test
  @DisplayName(
      "The pod source reports a missing, malformed or unbound service account token, and recovers"
          + " once the token is valid")
  void badTokens() throws IOException {
    Files.delete(directory.resolve("token"));
    assertFails("automountServiceAccountToken: true", source::ownPod);
    for (String bad :
        List.of(
            "",
            TOKEN + "\r\nX-Injected: 1",
            TOKEN + "\u00e9",
            "a.b." + SIGNATURE,
            token("{\"kubernetes.io/serviceaccount/namespace\":\"shop\"}", SIGNATURE),
            token(CLAIMS.replace("\"pod\"", "\"secret\""), SIGNATURE),
            token(CLAIMS.replace("\"shop\"", "\"../shop\""), SIGNATURE),
            token("[", SIGNATURE))) {
      write("token", bad);
      assertFails("no token that is bound to a pod", source::ownPod);
      assertFails("no token that is bound to a pod", this::list);
    }
    write("token", "a".repeat((1 << 20) + 1));
    assertFails("larger than 1 MiB", source::ownPod);
    assertEquals(List.of(), server.requests());

    write("token", TOKEN);
    assertEquals("report-a", source.ownPod().name());
  }

  @Test
  @DisplayName("The Kubernetes pod source reports an unreadable service account token file")
  void unreadable() throws IOException {
    Files.delete(directory.resolve("token"));
    Files.createDirectory(directory.resolve("token"));
    assertFails("cannot be read", source::ownPod);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 1, KUBERNETES_SERVICE_HOST is not set",
    "127.0.0.1, '', KUBERNETES_SERVICE_PORT is not set",
    "https://127.0.0.1, 1, KUBERNETES_SERVICE_HOST must be",
    "127.0.0.1, 65536, KUBERNETES_SERVICE_PORT must be",
    "127.0.0.1, https, KUBERNETES_SERVICE_PORT must be"
  })
  @DisplayName(
      "The pod source reports which Kubernetes environment variable is missing or malformed")
  void variables(String host, String port, String expected) {
    source = sourceWith(Map.of("KUBERNETES_SERVICE_HOST", host, "KUBERNETES_SERVICE_PORT", port));
    assertFails(expected, source::ownPod);
    assertFails(expected, this::list);
  }

  @Test
  @DisplayName(
      "Outside a pod, the Kubernetes pod source reports that the process is not in a pod, rather"
          + " than that the token is missing")
  void outside() throws IOException {
    Files.delete(directory.resolve("token"));
    assertFails("outside of a pod", sourceWith(Map.of())::ownPod);
  }

  @Test
  @DisplayName(
      "The Kubernetes pod source trusts only the certificate authorities in ca.crt, and reloads"
          + " that file when it changes")
  void authorityRotates() throws Exception {
    ClusterAuthority next = new ClusterAuthority("next");
    server.present(next.issue(LOOPBACK));
    assertFails("is not trusted", this::list);
    assertEquals(List.of(), server.requests());

    write("ca.crt", "# both\n" + authority.pem() + "\n" + next.pem().replace("\n", "\r\n") + "\n");
    server.reply(200, ONE_POD);
    assertEquals(List.of(A), list());

    // The session of the last request must not be resumed either.
    write("ca.crt", authority.pem());
    assertFails("is not trusted", this::list);
  }

  @Test
  @DisplayName(
      "The SSLContext used to connect to the Kubernetes API server is reused until ca.crt changes")
  void keepsContext() throws Exception {
    ServiceAccount account = new ServiceAccount(directory.toString());
    SSLContext first = account.tls();
    assertSame(first, account.tls());
    write("ca.crt", new ClusterAuthority("next").pem());
    assertNotSame(first, account.tls());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "no certificate", "-----BEGIN CERTIFICATE-----\nAAAA\n"})
  @DisplayName("A pod lookup fails with an explanation if ca.crt contains no certificate")
  void badAuthority(String text) throws IOException {
    write("ca.crt", text);
    assertFails("kube-root-ca.crt", this::list);
  }

  @Test
  @DisplayName(
      "The Kubernetes pod source does not send its token to a server whose certificate was issued"
          + " for another address")
  void otherAddress() throws Exception {
    server.present(authority.issue("127.0.0.2"));
    String message = assertFails("is not trusted", this::list);
    assertTrue(message.contains("KUBERNETES_SERVICE_HOST=kubernetes.default.svc"), message);
    assertEquals(List.of(), server.requests());
  }

  @Test
  @DisplayName(
      "If the TLS handshake with the API server fails, the error message explains how to fix"
          + " certificate problems")
  void handshakeFails() throws Exception {
    try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getAllByName(LOOPBACK)[0])) {
      String port = "" + plain.getLocalPort();
      source =
          sourceWith(Map.of("KUBERNETES_SERVICE_HOST", LOOPBACK, "KUBERNETES_SERVICE_PORT", port));
      FutureTask<String> lookup = new FutureTask<>(() -> assertFails("TLS handshake", this::list));
      Thread.ofVirtual().start(lookup);
      try (Socket accepted = plain.accept()) {
        accepted.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8));
        String message = lookup.get();
        assertTrue(message.contains("ca.crt"), message);
        assertTrue(message.contains("KUBERNETES_SERVICE_HOST=kubernetes.default.svc"), message);
      }
    }
  }

  @Test
  @DisplayName("The pod source connects to an API server by its IPv6 address")
  void ipv6() throws Exception {
    assertEquals("[fd00::1]:443", new ServerAddress("fd00::1", 443).authority());
    assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null);
    try (MockApiServer six = new MockApiServer("::1", authority.issue("::1"))) {
      six.reply(200, ONE_POD);
      source = sourceWith(six.environment("::1"));
      assertEquals(List.of(A), list());
      assertEquals("Host: [::1]:" + six.port(), six.requests().getFirst().get(1));
    }
  }

  @Test
  @DisplayName("The pod source connects to an API server by its host name")
  void name() throws Exception {
    TestAuthority named = TestAuthority.named("kubernetes");
    TestAuthority.trust(directory.resolve("ca.crt"), named);
    try (MockApiServer local = new MockApiServer("localhost", named.issue("localhost"))) {
      local.reply(200, ONE_POD);
      source = sourceWith(local.environment("localhost"));
      assertEquals(List.of(A), list());
    }
  }

  @Test
  @DisplayName(
      "If the API server returns 403, the error message contains the kubectl commands that create"
          + " the Role and RoleBinding")
  void forbidden() {
    server.reply(403, status("pods is forbidden"));
    assertEquals(
        "the API server answered 403: the service account shop:report may not list pods. Allow it"
            + " with 'kubectl -n shop create role list-pods --verb=list --resource=pods' and"
            + " 'kubectl -n shop create rolebinding report-list-pods --role=list-pods"
            + " --serviceaccount=shop:report'",
        assertFails("403", this::list));
  }

  @Test
  @DisplayName(
      "A pod lookup throws AccessDeniedException if the API server rejects the token, even on a"
          + " later page of the list")
  void unauthorized() {
    server.reply(200, page("next"));
    server.reply(401, status("Unauthorized"));
    String message = assertThrows(AccessDeniedException.class, this::list).getMessage();
    assertTrue(message.startsWith("the API server answered 401: it does not accept"), message);
  }

  @ParameterizedTest
  @CsvSource({"401, token", "404, instead of 200", "302, instead of 200", "500, etcd", "429, many"})
  @DisplayName(
      "A pod lookup does not follow HTTP redirects, and always reports the same error message for"
          + " the same HTTP status")
  void statuses(int status, String expected) {
    server.reply(status, status("at 10:00"), "Location: /elsewhere");
    server.reply(status, status("at 10:01"), "Location: /elsewhere");

    assertEquals(assertFails(expected, this::list), assertFails("" + status, this::list));
    assertEquals(2, server.requests().size());
  }

  @Test
  @DisplayName(
      "If the label selector is invalid, a pod lookup reports the server's message, truncated and"
          + " without control characters")
  void badSelector() {
    server.reply(400, status("unable to parse requirement:\\n\\u001b" + "x".repeat(2_000)));
    assertTrue(assertFails("(unable to parse requirement:??xxx", this::list).length() < 400);

    server.reply(400, "<html>");
    assertFails("answered 400. Check the selector", this::list);
  }

  @Test
  @DisplayName(
      "The pod source's error messages never contain the service account token, even if the API"
          + " server echoes the token")
  void echo() {
    for (String echo : List.of(TOKEN, SIGNATURE, "x".repeat(280) + SIGNATURE)) {
      server.reply(400, status(echo));
      server.reply(401, status(echo));
      server.reply(200, echo);
      server.reply(200, "{\"kind\":\"" + echo + "\",\"items\":[]}");
      server.reply(200, page("", pod(echo, "10.0.0.1")));
      server.reply(200, page("", pod("a", echo)));
      server.reply(200, ONE_POD, "Transfer-Encoding: " + echo);
      server.reply(out -> out.write((echo + "\r\n").getBytes(UTF_8)));
      for (int i = 0; i < 8; i++) {
        assertFails("the API server", this::list);
      }
    }
    assertEquals(24, server.requests().size());
  }

  @ParameterizedTest
  @CsvSource({"429, 3, 3", "503, 1, 1", "504, 2, 2", "429, 999999999999999999, 60"})
  @DisplayName(
      "After a response with Retry-After, pod lookups fail without contacting the API server"
          + " until the delay has elapsed")
  void retryAfter(int status, String header, int seconds) throws IOException {
    server.reply(status, status("later"), "Retry-After: " + header);
    server.reply(200, ONE_POD);
    String message = assertFails("" + status, this::list);

    assertEquals(message, assertFails("", this::list));
    advance(Duration.ofSeconds(seconds).minusNanos(1));
    assertEquals(message, assertFails("", this::list));
    assertEquals(1, server.requests().size());
    advance(Duration.ofNanos(1));
    assertEquals(List.of(A), list());
  }

  @Test
  @DisplayName("A pod lookup's timeout applies to the whole pod list, not to each page")
  void deadline() {
    // The time that is left after a page is the socket's real timeout, so it must outlast a stall.
    List.of(4, 8, 16).forEach(this::assertDeadline);
    int earlierRequests = server.requests().size();
    for (int i = 0; i < 3; i++) {
      server.reply(out -> {
        advance(Duration.ofSeconds(16));
        out.write(Samples.response(200, page("next")).getBytes(UTF_8));
      });
    }
    assertFails("no complete list within 32 s", this::list);
    assertEquals(earlierRequests + 2, server.requests().size());
  }

  @Test
  @DisplayName(
      "The Kubernetes pod source doubles its timeout after each lookup that times out, up to 60 s")
  void deadlineGrows() {
    for (int seconds : List.of(4, 8, 16, 32, 60, 60)) {
      assertDeadline(seconds);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 4", "5, 10", "31, 60"})
  @DisplayName(
      "A pod lookup's timeout is twice the duration of the previous lookup, with a minimum of 4 s"
          + " and a maximum of 60 s")
  void deadlineFollowsSuccess(int took, int next) throws IOException {
    // The time left after the delay is the socket's real timeout, so it must outlast a stall.
    List.of(4, 8, 16, 32).forEach(this::assertDeadline);
    replyAfter(took);
    assertEquals(List.of(A), list());
    assertDeadline(next);
  }

  @Test
  @DisplayName(
      "The Kubernetes pod source does not change its timeout if a lookup fails for a reason other"
          + " than a slow reply")
  void deadlineStays() {
    assertDeadline(4);
    server.reply(500, status("etcd"));
    assertFails("500", this::list);
    assertDeadline(8);
  }

  @Test
  @DisplayName("A pod lookup times out if the server never answers the TLS handshake")
  void silent() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getAllByName(LOOPBACK)[0])) {
      String port = "" + silent.getLocalPort();
      long almostAll = Duration.ofSeconds(4).minusMillis(100).toNanos();
      clock.set(0);
      source =
          new KubernetesPodSource(
              Map.of("KUBERNETES_SERVICE_HOST", LOOPBACK, "KUBERNETES_SERVICE_PORT", port),
              directory.toString(),
              () -> clock.getAndSet(almostAll));
      assertFails("no complete list within 4 s", this::list);
    }
  }

  @Test
  @DisplayName(
      "If the API server is stopped, a pod lookup fails with a message that the server does not"
          + " answer")
  void stopped() throws Exception {
    server.stop();
    assertFails("the API server at 127.0.0.1 does not answer: there is no connection", this::list);
  }

  @Test
  @DisplayName(
      "A pod lookup aborts when its virtual thread is interrupted, and the next lookup uses a"
          + " longer timeout")
  void interrupted() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    server.reply(out -> asked.countDown());
    FutureTask<List<Pod>> lookup = new FutureTask<>(this::list);
    Thread thread = Thread.ofVirtual().start(lookup);
    asked.await();
    thread.interrupt();

    Throwable failure = assertThrows(ExecutionException.class, lookup::get).getCause();
    assertInstanceOf(IOException.class, failure);
    assertTrue(failure.getMessage().contains("was interrupted"), failure::getMessage);
    assertDeadline(8);
  }

  /** Lets one list miss its deadline, which must be of that length. */
  private void assertDeadline(int seconds) {
    replyAfter(seconds);
    String message = assertFails("no complete list within " + seconds + " s", this::list);
    assertFalse(message.contains("NetworkPolicy"), message);
  }

  private void replyAfter(int seconds) {
    server.reply(out -> {
      advance(Duration.ofSeconds(seconds));
      out.write(Samples.response(200, ONE_POD).getBytes(UTF_8));
    });
  }

  /**
   * Also asserts the form of each message, that no cause shows a part of the token, and that a 401
   * is the only {@code AccessDeniedException}.
   */
  private static String assertFails(String expected, Executable call) {
    IOException failure = assertThrows(IOException.class, call);
    String message = failure.getMessage();
    assertTrue(message.contains(expected), message);
    assertTrue(message.matches("[a-z].*[^.]"), message);
    assertEquals(
        message.startsWith("the API server answered 401"),
        failure instanceof AccessDeniedException,
        failure::toString);
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    for (String part : TOKEN.split("\\.")) {
      assertFalse(trace.toString().contains(part.substring(0, 12)), trace::toString);
    }
    return message;
  }

  private PodSource sourceWith(Map<String, String> environment) {
    return new KubernetesPodSource(environment, directory.toString(), clock::get);
  }

  private List<Pod> list() throws IOException {
    return source.list("app=report", 7400);
  }

  private void advance(Duration time) {
    clock.addAndGet(time.toNanos());
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }
}
