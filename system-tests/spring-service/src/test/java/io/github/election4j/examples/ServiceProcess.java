/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** One JVM that runs {@link ReportService}, configured by its environment as in a container. */
record ServiceProcess(Process process, int httpPort, Path logFile) {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

  static ServiceProcess start(Map<String, String> environment, int httpPort, Path logFile)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            // These two shorten the startup of three JVMs on few cores.
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            ReportService.class.getName(),
            "--server.address=127.0.0.1",
            "--server.port=" + httpPort);
    builder.environment().putAll(environment);
    builder.redirectErrorStream(true).redirectOutput(logFile.toFile());
    return new ServiceProcess(builder.start(), httpPort, logFile);
  }

  CompletableFuture<HttpResponse<String>> send(String method, String path) {
    URI uri = URI.create("http://127.0.0.1:" + httpPort + path);
    return HTTP.sendAsync(
        HttpRequest.newBuilder(uri).method(method, BodyPublishers.noBody()).build(),
        BodyHandlers.ofString());
  }

  /**
   * Sends SIGTERM. {@link Process#destroy} would also close standard input, which halts the JVM.
   */
  void terminate() {
    process.toHandle().destroy();
  }

  String log() {
    try {
      return Files.readString(logFile);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
