/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.election4j.spi.PodSource;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Lists pods by a consistent read of the API server. Public for {@code ServiceLoader}. */
public final class KubernetesPodSource implements PodSource {

  private static final int PAGE_SIZE = 500;

  /** Below the 5 s after which the core interrupts a lookup, so that the user learns the cause. */
  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(4);

  /** By default, the API server itself ends a request after this time. */
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(60);

  /** Finished pods can pile up by the thousand, and would count against the limits of a list. */
  private static final String UNFINISHED = "status.phase!=Succeeded,status.phase!=Failed";

  private final Map<String, String> environment;
  private final ServiceAccount account;
  private final LongSupplier nanoClock;
  private final ApiServer server;

  /**
   * Twice what the latest list took, or twice what it was given if it was too slow. A consistent
   * read is safe however long it takes, and a fixed limit would keep every pod from joining.
   */
  private volatile Duration timeout = MIN_TIMEOUT;

  /** For {@code ServiceLoader}. */
  public KubernetesPodSource() {
    this(
        System.getenv(),
        System.getProperty(ServiceAccount.PROPERTY, ServiceAccount.DEFAULT_DIRECTORY),
        System::nanoTime);
  }

  KubernetesPodSource(Map<String, String> environment, String directory, LongSupplier nanoClock) {
    this.environment = environment;
    this.account = new ServiceAccount(directory);
    this.nanoClock = nanoClock;
    this.server = new ApiServer(account, nanoClock);
  }

  @Override
  public OwnPod ownPod() throws IOException {
    // Outside of a pod the token is missing too, but its remedy would mislead.
    ServerAddress.from(environment);
    return account.claims().pod();
  }

  @Override
  public List<Pod> list(String selector, int port) throws IOException {
    ListDeadline deadline = new ListDeadline(timeout, nanoClock);
    try {
      List<Pod> pods = readPages(selector, port, deadline);
      allowTwice(deadline.elapsed());
      return pods;
    } catch (InterruptedIOException slow) {
      allowTwice(deadline.timeout());
      throw slow;
    }
  }

  private void allowTwice(Duration time) {
    timeout =
        Duration.ofNanos(
            Math.clamp(2 * time.toNanos(), MIN_TIMEOUT.toNanos(), MAX_TIMEOUT.toNanos()));
  }

  private List<Pod> readPages(String selector, int port, ListDeadline deadline) throws IOException {
    ServerAddress endpoint = ServerAddress.from(environment);
    // Safety: the request has no resourceVersion, which makes it a consistent read. With one, even
    // "0", a cache of any age may answer, and omit a pod whose replica leads. Later pages come from
    // the snapshot of the first.
    String firstPage =
        ("/api/v1/namespaces/" + account.claims().namespace() + "/pods")
            + ("?labelSelector=" + URLEncoder.encode(selector, UTF_8))
            + ("&fieldSelector=" + URLEncoder.encode(UNFINISHED, UTF_8))
            + ("&limit=" + PAGE_SIZE);
    PodList list = new PodList(port);
    String next = server.get(endpoint, firstPage, deadline, list::readPage);
    while (!next.isEmpty()) {
      String page = firstPage + "&continue=" + URLEncoder.encode(next, UTF_8);
      next = server.get(endpoint, page, deadline, list::readPage);
    }
    return list.pods();
  }
}
