/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;
import static java.util.function.Predicate.not;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.github.election4j.Election;
import io.github.election4j.LeadershipTask;
import io.github.election4j.Schedule;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An active/standby HTTP service. The leader loads its state and serves the requests, and the
 * standbys redirect to the leader. The argument is this process's address, such as {@code
 * http://10.0.0.1:8080}. Apart from that address and the grace period, the member's settings are
 * environment variables, such as {@code ELECTION_REPLICAS} and {@code ELECTION_TLS_CERT}.
 */
final class StandbyService implements HttpHandler {

  private static final int MAX_BODY_BYTES = 1 << 16;
  private static final int TEMPORARY_REDIRECT = 307;
  private static final int NO_BODY = -1;

  /** How long a hand-over waits for the running requests. */
  private static final Duration GRACE = Duration.ofSeconds(15);

  private final Election election;
  private final String ownAddress;
  private final SharedStore shared;

  /** Registers the leader's work. {@code ownAddress} is the member's service address. */
  StandbyService(Election election, String ownAddress, Store.Loader loader) {
    this.election = election;
    this.ownAddress = ownAddress;
    shared = new SharedStore(loader);
    // The task only keeps the store open between the requests.
    election.whileLeader(
        leadership -> shared.use(leadership.term(), store -> new CountDownLatch(1).await()));
    election.schedule(
        "clean-up",
        Schedule.every(Duration.ofSeconds(1)),
        run -> shared.use(run.term(), Store::cleanUp));
  }

  public static void main(String... words) throws IOException, InterruptedException {
    serve(URI.create(words[0]), CountingStore::new);
  }

  /** Serves until the member is closed, as it is on SIGTERM. */
  static void serve(URI address, Store.Loader loader) throws IOException, InterruptedException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(address.getHost(), address.getPort()), 0);
    try (Election election =
        Election.builderFrom(System.getenv(), "election")
            .serviceAddress(address.toString())
            .taskGrace(GRACE)
            .start()) {
      server.createContext("/", new StandbyService(election, address.toString(), loader));
      server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
      server.start();
      election.awaitStop();
    } finally {
      server.stop(0);
    }
  }

  @Override
  public void handle(HttpExchange http) throws IOException {
    try (http) {
      // The body is read outside the job, so that a slow client cannot delay a hand-over.
      byte[] body = http.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
      if (body.length > MAX_BODY_BYTES) {
        reply(http, HTTP_ENTITY_TOO_LARGE);
      } else if (!target(http).startsWith("/")) {
        // A target such as %2F@other.example would change the host of a redirect.
        reply(http, HTTP_BAD_REQUEST);
      } else {
        serveOrRedirect(http, new String(body, StandardCharsets.UTF_8));
      }
    }
  }

  private void serveOrRedirect(HttpExchange http, String entry) {
    try {
      // The reply is sent inside the job, because the process may exit as soon as the job ends.
      LeadershipTask request =
          job -> shared.use(job.term(), store -> reply(http, write(store, entry)));
      if (!election.runJobIfLeader("request", request)) {
        redirect(http);
      }
    } catch (Exception failed) {
      // The load has failed, or the leadership has ended. The entry may have been written.
      reply(http, HTTP_INTERNAL_ERROR);
    }
  }

  /** Catches the client's mistake, because an exception would count as a failed job. */
  private static int write(Store store, String entry) throws InterruptedException {
    try {
      store.write(entry);
      return HTTP_OK;
    } catch (IllegalArgumentException invalid) {
      return HTTP_BAD_REQUEST;
    }
  }

  /** A leader that is not active yet, or is handing over, must not redirect to itself. */
  private void redirect(HttpExchange http) {
    Optional<String> leader = election.leaderServiceAddress().filter(not(ownAddress::equals));
    leader.ifPresent(address -> http.getResponseHeaders().set("Location", address + target(http)));
    reply(http, leader.isPresent() ? TEMPORARY_REDIRECT : HTTP_UNAVAILABLE);
  }

  /** Returns the path and the query, without a host that the client may have sent. */
  private static String target(HttpExchange http) {
    URI asked = http.getRequestURI();
    return asked.getRawPath() + (asked.getRawQuery() == null ? "" : "?" + asked.getRawQuery());
  }

  private static void reply(HttpExchange http, int status) {
    try {
      http.sendResponseHeaders(status, NO_BODY);
    } catch (IOException goneOrAnswered) {
      // A client that has gone is no failure of the job.
    }
  }

  /** Replace this store with your own. */
  private static final class CountingStore implements Store {

    private final long term;
    private final AtomicLong entries = new AtomicLong();

    CountingStore(long term) {
      this.term = term;
    }

    @Override
    public void write(String entry) {
      if (entry.isBlank()) {
        throw new IllegalArgumentException("the entry is blank");
      }
      entries.incrementAndGet();
    }

    @Override
    public void cleanUp() {}

    @Override
    public void close() {
      System.out.println("entries in term " + term + ": " + entries);
    }
  }
}
