/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A process of Prometheus that scrapes ports on loopback, and evaluates its rules each second. */
final class Prometheus implements AutoCloseable {

  private static final Pattern VALUE = Pattern.compile("\"value\":\\[[^,]+,\"(.+?)\"]");

  private final String address = FreePorts.nextAddress();
  private final Path log;
  private final Process process;

  Prometheus(Path folder, String rules, String path, List<Integer> ports) throws IOException {
    Files.writeString(folder.resolve("rules.yaml"), rules);
    String configuration =
        """
        global: {scrape_interval: 1s, evaluation_interval: 1s}
        rule_files: [rules.yaml]
        scrape_configs:
          - job_name: service
            metrics_path: %s
            static_configs: [{targets: %s}]
        """
            .formatted(path, ports.stream().map(port -> "'127.0.0.1:" + port + "'").toList());
    log = folder.resolve("prometheus.log");
    process =
        new ProcessBuilder(
                "prometheus",
                "--config.file=" + Files.writeString(folder.resolve("main.yaml"), configuration),
                "--storage.tsdb.path=" + folder.resolve("data"),
                "--web.listen-address=" + address)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Await.until("Prometheus is ready", () -> log().contains("Server is ready"), this::log);
  }

  /** Returns the first value of an instant query, or nothing if the result has no series. */
  Optional<Double> value(String query) {
    URI uri =
        URI.create("http://" + address + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
    try (InputStream body = uri.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
      return VALUE
          .matcher(new String(body.readAllBytes(), UTF_8))
          .results()
          .findFirst()
          .map(found -> Double.valueOf(found.group(1)));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  String log() {
    try {
      return Files.readString(log);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
