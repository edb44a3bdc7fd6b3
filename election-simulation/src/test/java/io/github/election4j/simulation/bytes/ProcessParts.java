/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.driver.Environment;
import io.github.election4j.simulation.bytes.network.TransportPlatform;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * What the members of one process share. {@code main} stands for the threads of the application.
 */
public record ProcessParts(
    int host,
    SimulatedProcess process,
    SimulatedThread main,
    CorePlatform core,
    Environment environment,
    VoteStorage storage,
    TransportPlatform sockets,
    TransportPlatform.Opener provider) {

  static ProcessParts start(
      RunContext run,
      int host,
      SimulatedProcess process,
      SimulatedDisk disk,
      TransportPlatform sockets) {
    CorePlatform core = new CorePlatform(run, process, disk);
    return new ProcessParts(
        host,
        process,
        process.newThread(),
        core,
        Environment.start(core, run.plan().delayPeriod()),
        new VoteStorage(run.findings(), process, core, disk),
        sockets,
        sockets.newOpener());
  }

  /** The threads that run steps and beats. */
  List<SimulatedThread> busyThreads() {
    return Stream.concat(core.threads().stream(), sockets.latestLoop().stream()).toList();
  }

  /** Stands for a blocking wait: goes on when a future is done, or after a time at the latest. */
  @SuppressWarnings("FutureReturnValueIgnored") // Neither stage can fail.
  void await(CompletableFuture<?> done, Duration timeout, Runnable next) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    done.whenComplete((result, failure) -> over.complete(null));
    main.executeAt(
        process.trueTimeOf(process.nanoTime() + timeout.toNanos()), () -> over.complete(null));
    over.thenRun(() -> main.execute(next));
  }
}
