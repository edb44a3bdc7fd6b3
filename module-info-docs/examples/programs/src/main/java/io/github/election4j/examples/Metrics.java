/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import com.sun.net.httpserver.HttpServer;
import io.github.election4j.Election;
import io.github.election4j.ElectionStatus;
import io.github.election4j.JobStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;

/**
 * Serves the counters of a member, and each job's last success, for Prometheus at {@code /metrics}.
 */
final class Metrics {

  private Metrics() {}

  /** Starts the server; the caller stops it. */
  static HttpServer serve(Election election, InetSocketAddress address) throws IOException {
    HttpServer server = HttpServer.create(address, 0);
    server.createContext(
        "/metrics",
        exchange -> {
          try (exchange) {
            byte[] body = describe(election).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }

  private static String describe(Election election) {
    ElectionStatus status = election.status();
    String labels = "group=\"%s\",member=\"%s\"".formatted(status.group(), status.memberId());
    Map<String, Number> values =
        Map.of(
            "active", status.active() ? 1 : 0,
            "late_heartbeats", status.counters().heartbeats().late(),
            "missing_voters", status.missingVoters(),
            "ready", election.health().ready() ? 1 : 0,
            "term", status.term(),
            "won", status.counters().elections().won());
    StringBuilder lines = new StringBuilder();
    values.forEach((name, value) -> lines.append(line(name, labels, value)));
    for (JobStatus job : election.jobs()) {
      // A job without a success reports 0, so that an alert on the age of this time fires.
      long seconds = job.lastSuccess().map(Instant::getEpochSecond).orElse(0L);
      String jobLabels = labels + ",name=\"" + escape(job.name()) + "\"";
      lines.append(line("job_last_success_seconds", jobLabels, seconds));
    }
    return lines.toString();
  }

  private static String line(String name, String labels, Number value) {
    return "election_%s{%s} %s\n".formatted(name, labels, value);
  }

  /** A job's name may contain the characters that end a label or a line in Prometheus' format. */
  private static String escape(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
