/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Runs the job under fabric8's {@code LeaderElector}, with a Lease. */
final class LeaseReport {

  private final KubernetesClient client = new KubernetesClientBuilder().build();
  private CompletableFuture<?> elector = CompletableFuture.completedFuture(null);
  private boolean closed;

  /** When this leadership began, or 0. It stands for the term, which the callbacks do not give. */
  private volatile long leaderSince;

  public static void main(String[] arguments) {
    LeaseReport report = new LeaseReport();
    Runtime.getRuntime().addShutdownHook(new Thread(report::close));
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(report::work, 0, Job.PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    Job.starting();
    // An elector ends with its leadership. Starting another is quicker than a new container.
    while (report.elect()) {
      report.leaderSince = 0;
    }
  }

  /** Returns when an elector has ended, and false if no further one is wanted. */
  private boolean elect() {
    CompletableFuture<?> started;
    synchronized (this) {
      if (closed) {
        return false;
      }
      started = elector = client.leaderElector().withConfig(configuration()).build().start();
    }
    try {
      started.join();
    } catch (CancellationException | CompletionException e) {
      System.err.println("The elector has ended: " + e);
    }
    return true;
  }

  /**
   * The times have no defaults, so they are those of fabric8's example. With the pod's name as its
   * identity, a restarted container takes its own lease again without waiting for the expiry.
   */
  private LeaderElectionConfig configuration() {
    return new LeaderElectionConfigBuilder()
        .withName("report")
        .withLock(new LeaseLock(client.getNamespace(), "report", Job.POD))
        .withLeaseDuration(Duration.ofSeconds(15))
        .withRenewDeadline(Duration.ofSeconds(10))
        .withRetryPeriod(Duration.ofSeconds(2))
        .withReleaseOnCancel(true)
        .withLeaderCallbacks(
            new LeaderCallbacks(
                () -> leaderSince = System.currentTimeMillis(),
                () -> leaderSince = 0,
                leader -> Job.knowsLeader()))
        .build();
  }

  private synchronized void work() {
    long term = leaderSince;
    if (term != 0 && !closed) {
      Job.mark(term);
    }
  }

  /** Ends the job before it releases the lease. */
  private synchronized void close() {
    closed = true;
    elector.cancel(true);
  }
}
