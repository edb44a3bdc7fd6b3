/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsExchange;
import io.github.election4j.Member;
import io.github.election4j.spi.EnvelopeTransport;
import io.github.election4j.spi.ForeignPeerException;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.ServedHandler;
import io.github.election4j.spi.Speaker;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.WireCodec;
import io.github.election4j.wire.WireFormatException;
import io.github.election4j.wire.WireLimits;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLSession;

/** A request is a POST to the other member; the response contains the reply. */
final class HttpTransport implements EnvelopeTransport {

  /** The header with the id of the sender. */
  private static final String SENDER = "Election-Member";

  /** Marks a POST whose body is an envelope. */
  private static final String ENVELOPE = "Election-Envelope";

  private static final int OK = 200;
  private static final int BAD_REQUEST = 400;
  private static final int NOT_IMPLEMENTED = 501;
  private static final int UNAVAILABLE = 503;
  private static final int NO_BODY = -1;

  private final TransportContext context;
  private final WireCodec codec;
  private final HttpServer server;
  private final HttpClient client;
  private final ServedHandler handler = new ServedHandler();

  HttpTransport(TransportContext context, HttpServer server, HttpClient.Builder client) {
    this.context = context;
    this.codec = new WireCodec(context.group());
    this.client = client.executor(Thread::startVirtualThread).build();
    this.server = server;
    // Platform threads, because before JDK 24 a TLS handshake pins a virtual thread.
    server.setExecutor(task -> Thread.ofPlatform().daemon().start(task));
    server.createContext("/", this::answer);
    server.start();
  }

  @Override
  public void serve(RequestHandler newHandler) {
    handler.serve(newHandler);
  }

  @Override
  public Reply call(Member member, Request request, Duration timeout)
      throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      // Future.get ignores the interrupt if the response has already arrived.
      throw new InterruptedException("interrupted before the call");
    }
    CompletableFuture<HttpResponse<byte[]>> response =
        client.sendAsync(post(member, codec.encode(request)).build(), HttpTransport::boundedBody);
    try {
      return codec.decodeReply(
          bodyOf(member, response.get(timeout.toNanos(), TimeUnit.NANOSECONDS)));
    } catch (TimeoutException late) {
      throw new IOException(
          "no reply from %s within %d ms".formatted(member, timeout.toMillis()), late);
    } catch (ExecutionException failed) {
      throw new IOException("%s cannot be reached".formatted(member), failed.getCause());
    } finally {
      // Cancel later: a handshake that outlasts this call can still serve the next one.
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> response.cancel(true));
    }
  }

  @Override
  public CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout) {
    HttpRequest post =
        post(member, codec.encodeEnvelope(request))
            .header(ENVELOPE, "true")
            .timeout(timeout)
            .build();
    return client
        .sendAsync(post, HttpTransport::boundedBody)
        .thenApply(response -> envelopeOf(member, response))
        .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  private Envelope envelopeOf(Member member, HttpResponse<byte[]> response) {
    // A member that does not know envelopes takes the body for a malformed request.
    if (response.statusCode() == NOT_IMPLEMENTED || response.statusCode() == BAD_REQUEST) {
      throw new UnsupportedOperationException(member + " accepts no envelopes");
    }
    try {
      return codec.decodeEnvelope(bodyOf(member, response));
    } catch (IOException failed) {
      throw new CompletionException(failed);
    }
  }

  private HttpRequest.Builder post(Member member, byte[] body) {
    return HttpRequest.newBuilder(URI.create(member.address()))
        .header(SENDER, context.self().id())
        .POST(BodyPublishers.ofByteArray(body));
  }

  private byte[] bodyOf(Member member, HttpResponse<byte[]> response) throws IOException {
    if (response.sslSession().isPresent()
        && !proved(response.sslSession().get()).memberIds().contains(member.id())) {
      throw new ForeignPeerException("another member answers for " + member, false);
    }
    if (response.statusCode() != OK) {
      throw new IOException("%s answers with %d".formatted(member, response.statusCode()));
    }
    return response.body();
  }

  /** Reads at most as many bytes as a reply can have. */
  private static BodySubscriber<byte[]> boundedBody(ResponseInfo response) {
    long length = response.headers().firstValueAsLong("Content-Length").orElse(Long.MAX_VALUE);
    return length <= WireLimits.MAX_MESSAGE_BYTES
        ? BodySubscribers.ofByteArray()
        : BodySubscribers.replacing(new byte[0]);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      try {
        byte[] body = exchange.getRequestBody().readNBytes(WireLimits.MAX_MESSAGE_BYTES + 1);
        Origin origin = originOf(exchange);
        byte[] bytes =
            exchange.getRequestHeaders().containsKey(ENVELOPE)
                ? codec.encodeEnvelope(handler.exchange(codec.decodeEnvelope(body), origin).join())
                : codec.encode(handler.handle(codec.decodeRequest(body), origin));
        exchange.sendResponseHeaders(OK, bytes.length);
        exchange.getResponseBody().write(bytes);
      } catch (WireFormatException malformed) {
        exchange.sendResponseHeaders(BAD_REQUEST, NO_BODY);
      } catch (RequestRefusedException refused) {
        exchange.sendResponseHeaders(UNAVAILABLE, NO_BODY);
      } catch (CompletionException failed) {
        boolean unsupported = failed.getCause() instanceof UnsupportedOperationException;
        exchange.sendResponseHeaders(unsupported ? NOT_IMPLEMENTED : UNAVAILABLE, NO_BODY);
      }
    }
  }

  private Origin originOf(HttpExchange exchange) throws IOException {
    // Always false: a browser or a proxy on this machine can forward requests of others.
    boolean loopback = false;
    return new Origin(exchange.getRemoteAddress().toString(), loopback, speakerOf(exchange));
  }

  private Speaker speakerOf(HttpExchange exchange) throws IOException {
    if (exchange instanceof HttpsExchange secure) {
      return proved(secure.getSSLSession());
    }
    return Optional.ofNullable(exchange.getRequestHeaders().getFirst(SENDER))
        .<Speaker>map(Speaker.Greeted::new)
        .orElseGet(Speaker.Anonymous::new);
  }

  private Speaker.Proved proved(SSLSession session) throws IOException {
    return new Speaker.Proved(Certificates.membersNamed(session, context.group()), false);
  }

  @Override
  public void close() {
    // Stopping the server would clear the interrupt.
    boolean interrupted = Thread.interrupted();
    server.stop(0);
    client.shutdownNow();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    handler.close();
  }
}
