/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.github.election4j.wire.PlainText;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.AccessDeniedException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Sends each request over a connection of its own, and explains each failure. Thread-safe. */
final class ApiServer {

  /** A wrong {@code Retry-After} must not keep replicas from electing for longer than this. */
  static final int MAX_RETRY_AFTER_SECONDS = 60;

  private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
  private static final int MAX_STATUS_BYTES = 64 * 1024;
  private static final int MAX_MESSAGE_LENGTH = 300;

  /** Reads the body of a reply with the status 200. */
  interface BodyReader<T> {
    T read(InputStream body) throws IOException;
  }

  /** Until the clock reads {@code end}, each request fails with {@code reason} and is not sent. */
  private record Backoff(long end, String reason) {}

  private final ServiceAccount account;
  private final LongSupplier nanoClock;
  private volatile Optional<Backoff> backoff = Optional.empty();

  ApiServer(ServiceAccount account, LongSupplier nanoClock) {
    this.account = account;
    this.nanoClock = nanoClock;
  }

  /**
   * Sends a GET for a path with its query.
   *
   * @throws InterruptedIOException if the reply misses the deadline, or the thread is interrupted
   * @throws AccessDeniedException if the status is 401
   */
  <T> T get(ServerAddress endpoint, String target, ListDeadline deadline, BodyReader<T> reader)
      throws IOException {
    Optional<Backoff> asked = backoff;
    if (asked.isPresent() && nanoClock.getAsLong() - asked.get().end() < 0) {
      throw new IOException(asked.get().reason());
    }
    Token token = account.token();
    SSLContext context = account.tls();
    // Only the TCP socket is closed, because SSLSocket.close() can wait for the server.
    DeadlineSocket tcp = new DeadlineSocket(deadline);
    try (tcp) {
      connect(tcp, endpoint);
      return exchange(handshake(context, tcp, endpoint), endpoint, target, token, reader);
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw cutShort("the request to " + describe(endpoint) + " was interrupted", e);
      }
      if (tcp.hasExpired()) {
        throw cutShort(
            (describe(endpoint) + " is slow: it accepted the connection, but sent no complete list")
                + (" within " + deadline.timeout().toSeconds() + " s.")
                + " If this lasts, check the load of the API server and its etcd",
            e);
      }
      throw e;
    }
  }

  private static void connect(Socket tcp, ServerAddress endpoint) throws IOException {
    try {
      tcp.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), CONNECT_TIMEOUT_MILLIS);
      tcp.setTcpNoDelay(true);
    } catch (IOException e) {
      throw new IOException(
          (describe(endpoint) + " does not answer: there is no connection" + quote(e) + ".")
              + " Check that it runs, and that no NetworkPolicy or proxy keeps this pod from it",
          e);
    }
  }

  private static SSLSocket handshake(SSLContext context, Socket tcp, ServerAddress endpoint)
      throws IOException {
    try {
      SSLSocket tls =
          (SSLSocket)
              context.getSocketFactory().createSocket(tcp, endpoint.host(), endpoint.port(), true);
      // Without this check, any certificate of the cluster's authority would pass, even a node's.
      SSLParameters parameters = tls.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      tls.setSSLParameters(parameters);
      tls.startHandshake();
      return tls;
    } catch (IOException e) {
      // TLS providers differ in how they refuse a certificate, so every failure gets a remedy.
      String problem =
          e.getCause() instanceof CertificateException
              ? "the certificate of " + describe(endpoint) + " is not trusted"
              : "the TLS handshake with " + describe(endpoint) + " has failed";
      String remedy =
          "Check that the server's certificate is valid for that address, and is signed by an"
              + " authority in the pod's ca.crt. If it is valid only for the service's name,"
              + " set KUBERNETES_SERVICE_HOST=kubernetes.default.svc";
      throw new IOException(problem + quote(e) + ". " + remedy, e);
    }
  }

  private <T> T exchange(
      SSLSocket tls, ServerAddress endpoint, String target, Token token, BodyReader<T> reader)
      throws IOException {
    try {
      tls.getOutputStream().write(request(endpoint, target, token));
      HttpResponse response = HttpResponse.read(tls.getInputStream());
      if (response.status() != 200) {
        throw refusal(response, token);
      }
      return reader.read(response.body());
    } catch (ProtocolException | SocketException | SSLException e) {
      throw new IOException(
          ("the reply of the API server is not a complete list of pods" + quote(e) + ".")
              + " Check the API server, and any proxy in front of it",
          e);
    }
  }

  private static byte[] request(ServerAddress endpoint, String target, Token token) {
    return String.join(
            "\r\n",
            "GET " + target + " HTTP/1.1",
            "Host: " + endpoint.authority(),
            "Authorization: " + token.authorization(),
            "Accept: application/json",
            "User-Agent: election4j",
            "Connection: close",
            "\r\n")
        .getBytes(US_ASCII);
  }

  private static String describe(ServerAddress endpoint) {
    return "the API server at " + endpoint.host();
  }

  private static String quote(IOException failure) {
    return " (" + PlainText.line(String.valueOf(failure.getMessage())) + ")";
  }

  private static InterruptedIOException cutShort(String message, IOException cause) {
    InterruptedIOException failure = new InterruptedIOException(message);
    failure.initCause(cause);
    return failure;
  }

  private IOException refusal(HttpResponse response, Token token) {
    int status = response.status();
    String reason = "the API server answered " + status + explain(response, token);
    if (status == 429 || status >= 500) {
      long seconds = Math.min(response.retryAfterSeconds(), MAX_RETRY_AFTER_SECONDS);
      long end = nanoClock.getAsLong() + TimeUnit.SECONDS.toNanos(seconds);
      if (seconds > 0) {
        backoff = Optional.of(new Backoff(end, reason));
      }
    }
    return status == 401 ? new AccessDeniedException(null, null, reason) : new IOException(reason);
  }

  /** Only a 400 quotes the server, whose other messages can differ from one attempt to the next. */
  private static String explain(HttpResponse response, Token token) {
    return switch (response.status()) {
      case 400 -> quoteMessage(response, token) + ". Check the selector with 'kubectl get pods -l'";
      case 401 ->
          ": it does not accept the pod's token. Check that the pod and its service account still"
              + " exist, and that the token has the API server's audience and is not mounted by"
              + " subPath, which keeps it from being renewed";
      case 403 -> ": " + missingRole(token.claims());
      // Safety: this reply offers a way to continue, but in a later snapshot than the first page's.
      case 410 -> ": the list expired between two pages. The next lookup starts a new one";
      case 429 -> ": it gets too many requests. If this lasts, check its priority and fairness";
      default ->
          response.status() >= 500
              ? ": it cannot serve the list now. If this lasts, check the API server and its etcd"
              : " instead of 200. Check that KUBERNETES_SERVICE_HOST names the API server itself";
    };
  }

  private static String missingRole(Token.Claims claims) {
    String account = claims.namespace() + ":" + claims.serviceAccount();
    String create = "'kubectl -n " + claims.namespace() + " create ";
    return ("the service account " + account + " may not list pods. Allow it with ")
        + (create + "role list-pods --verb=list --resource=pods' and ")
        + (create + "rolebinding " + claims.serviceAccount() + "-list-pods --role=list-pods")
        + (" --serviceaccount=" + account + "'");
  }

  /** Returns the message of a {@code Status} in parentheses, or nothing if it cannot be shown. */
  private static String quoteMessage(HttpResponse response, Token token) {
    String message;
    try {
      message = new JsonReader(response.body(), MAX_STATUS_BYTES).nextStringField("message");
    } catch (IOException e) {
      return "";
    }
    if (message.length() > MAX_MESSAGE_LENGTH) {
      message = message.substring(0, MAX_MESSAGE_LENGTH) + "...";
    }
    return message.isEmpty() || token.isQuotedIn(message)
        ? ""
        : " (" + PlainText.line(message) + ")";
  }
}
