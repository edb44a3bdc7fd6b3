/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The active/standby service of the manual. Its store records each request, and while it is open,
 * it writes the marks that {@code report} does.
 */
final class StandbyReport implements Store {

  private static final Path REQUESTS = Path.of("/opt/requests");
  private static final Duration SLOW_REQUEST = Duration.ofSeconds(6);

  private final ScheduledExecutorService marks = Executors.newSingleThreadScheduledExecutor();

  private StandbyReport(long term) {
    var _ = marks.scheduleWithFixedDelay(() -> JavaReport.mark(term), 0, 10, TimeUnit.MILLISECONDS);
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    StandbyService.serve(URI.create(arguments[0]), StandbyReport::new);
  }

  @Override
  public void write(String entry) throws InterruptedException {
    JavaReport.append(REQUESTS, entry);
    if (entry.startsWith("slow")) {
      var _ = new CountDownLatch(1).await(SLOW_REQUEST.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void cleanUp() {}

  @Override
  public void close() {
    marks.close();
  }
}
