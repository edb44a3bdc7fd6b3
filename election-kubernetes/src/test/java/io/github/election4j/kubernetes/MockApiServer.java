/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.election4j.testkit.TestAuthority.Issued;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A TLS server on loopback that gives each request the next of the replies that a test queued. */
final class MockApiServer implements AutoCloseable {

  /** Writes a response. The connection stays open until the client has closed it, or this does. */
  interface Reply {
    void write(OutputStream out) throws Exception;
  }

  private final ServerSocket listener;
  private final Thread acceptor;
  private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
  private final List<List<String>> requests = new CopyOnWriteArrayList<>();
  private volatile SSLContext context;

  MockApiServer(String ip, Issued certificate) throws IOException, GeneralSecurityException {
    present(certificate);
    listener = new ServerSocket(0, 50, InetAddress.getByName(ip));
    acceptor = Thread.ofPlatform().daemon().start(this::serve);
  }

  void present(Issued issued) throws IOException, GeneralSecurityException {
    char[] password = "test".toCharArray();
    KeyStore keys = KeyStore.getInstance("JKS");
    keys.load(null, null);
    keys.setKeyEntry("server", issued.key(), password, new Certificate[] {issued.certificate()});
    KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
    factory.init(keys, password);
    SSLContext next = SSLContext.getInstance("TLS");
    next.init(factory.getKeyManagers(), null, null);
    context = next;
  }

  Map<String, String> environment(String host) {
    return Map.of("KUBERNETES_SERVICE_HOST", host, "KUBERNETES_SERVICE_PORT", "" + port());
  }

  int port() {
    return listener.getLocalPort();
  }

  void reply(Reply reply) {
    replies.add(reply);
  }

  void reply(int status, String body, String... headers) {
    reply(out -> out.write(Samples.response(status, body, headers).getBytes(UTF_8)));
  }

  /** The lines of each request so far. */
  List<List<String>> requests() {
    return List.copyOf(requests);
  }

  /** Returns when connections are refused. A closed port listens until its accept has returned. */
  void stop() throws IOException, InterruptedException {
    close();
    acceptor.join();
  }

  private void serve() {
    while (!listener.isClosed()) {
      try (Socket tcp = listener.accept();
          SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(tcp, null, true)) {
        tcp.setTcpNoDelay(true);
        BufferedReader in = new BufferedReader(new InputStreamReader(tls.getInputStream(), UTF_8));
        requests.add(in.lines().takeWhile(line -> !line.isEmpty()).toList());
        replies.remove().write(tls.getOutputStream());
        in.read();
      } catch (Exception expected) {
        // Many tests make the client hang up. They assert what it reports.
      }
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
