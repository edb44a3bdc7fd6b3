/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A fake Kubernetes API server on loopback that lists running pods. The pod {@code report-N} has
 * the address {@code 127.0.0.N}.
 */
public final class PodApi implements AutoCloseable {

  private static final String PASSWORD = "secret";

  private static final String POD =
      """
      {"metadata":{"name":"report-%1$d","uid":"uid-%1$d"},
       "spec":{"containers":[{"name":"app"}],"nodeName":"node-%1$d"},
       "status":{"phase":"Running","podIP":"127.0.0.%1$d",
        "containerStatuses":[{"name":"app","state":{"running":{}}}]}}
      """;

  private static final String CLAIMS =
      """
      {"kubernetes.io":{"namespace":"shop","serviceaccount":{"name":"report"},
       "pod":{"name":"report-%1$d","uid":"uid-%1$d"}}}
      """;

  private final Path folder;
  private final String authority;
  private final ServerSocket listener;
  private final String list;

  public PodApi(Path folder, int pods) throws Exception {
    this.folder = folder;
    list =
        IntStream.rangeClosed(1, pods)
            .mapToObj(POD::formatted)
            .collect(Collectors.joining(",", "{\"kind\":\"PodList\",\"items\":[", "]}"));
    KeyStore keys = newKeys(folder.resolve("server.p12"));
    authority =
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(
                Base64.getMimeEncoder().encodeToString(keys.getCertificate("server").getEncoded()));
    KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
    managers.init(keys, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    listener =
        context
            .getServerSocketFactory()
            .createServerSocket(0, 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    Thread.ofPlatform().daemon().start(this::accept);
  }

  private static KeyStore newKeys(Path file) throws Exception {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    words.addAll(
        List.of(
            "-genkeypair",
            "-alias",
            "server",
            "-keyalg",
            "EC",
            "-dname",
            "CN=api",
            "-ext",
            "san=ip:127.0.0.1"));
    words.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
    try (ElectionImage keytool = ElectionImage.start(new ProcessBuilder(words))) {
      ElectionImage.Result result = keytool.awaitEnd();
      assertEquals(0, result.status(), result::toString);
    }
    return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }

  /** Starts the command with the environment and the credentials of a pod. */
  public ElectionImage startIn(int pod, List<String> arguments) throws IOException {
    Path account = folder.resolve("account-" + pod);
    if (Files.notExists(account)) {
      Files.createDirectory(account);
      String claims =
          Base64.getUrlEncoder()
              .withoutPadding()
              .encodeToString(CLAIMS.formatted(pod).getBytes(UTF_8));
      Files.writeString(account.resolve("token"), "header." + claims + ".signature");
      Files.writeString(account.resolve("ca.crt"), authority);
      Files.writeString(account.resolve("hosts"), "127.0.0.1 localhost\n");
    }
    ProcessBuilder builder = new ProcessBuilder(ElectionImage.words(arguments));
    builder.environment().put("KUBERNETES_SERVICE_HOST", "127.0.0.1");
    builder.environment().put("KUBERNETES_SERVICE_PORT", Integer.toString(listener.getLocalPort()));
    // This hosts file omits the machine's host name, so the command finds only the addresses in the
    // pod list.
    builder
        .environment()
        .put(
            "ELECTION_JAVA_OPTIONS",
            "-Dio.github.election4j.kubernetes.serviceAccount=%s -Djdk.net.hosts.file=%s"
                .formatted(account, account.resolve("hosts")));
    return ElectionImage.start(builder);
  }

  private void accept() {
    try {
      while (true) {
        Socket connection = listener.accept();
        Thread.ofPlatform().daemon().start(() -> serve(connection));
      }
    } catch (IOException closed) {
      // The test has stopped the server.
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      BufferedReader request =
          new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
      for (String line = request.readLine(); line != null && !line.isEmpty(); ) {
        line = request.readLine();
      }

      String reply =
          "HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s".formatted(list.length(), list);
      connection.getOutputStream().write(reply.getBytes(UTF_8));
    } catch (IOException gone) {
      // The test has killed the replica.
    }
  }

  public void stop() throws IOException {
    listener.close();
  }

  @Override
  public void close() throws IOException {
    stop();
  }
}
