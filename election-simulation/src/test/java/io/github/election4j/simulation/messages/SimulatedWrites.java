/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** The vote store of one process: writes that take time, fail or hang, on the disk of its node. */
final class SimulatedWrites {

  private final NodeProcess process;
  private final SimulatedNode node;
  private final SplittableRandom random;

  private Optional<Write> underWay = Optional.empty();
  private boolean hangs;
  private boolean failed;

  private record Write(VoteRecord record, long beganNanos, CompletableFuture<Long> result) {}

  SimulatedWrites(NodeProcess process, SplittableRandom random) {
    this.process = process;
    this.node = process.node();
    this.random = random;
  }

  /** As {@link io.github.election4j.core.driver.Outputs#store}. */
  CompletableFuture<Long> save(VoteRecord record) {
    Write write = new Write(record, process.now(), new CompletableFuture<>());
    process.output(() -> begin(write));
    return write.result();
  }

  boolean hasFailed() {
    return failed;
  }

  private void begin(Write write) {
    node.cluster().watch().persists(node.index(), write.record());
    if (underWay.isPresent()) {
      throw new Violation(
          Invariant.ONE_WRITE_AT_A_TIME,
          "%s begins to write %s".formatted(node.id(), write.record()));
    }
    underWay = Optional.of(write);
    boolean fails = node.store().takeFailure();
    hangs = node.store().takeHang();
    if (!hangs) {
      node.cluster().timeline().after(node.writeNanos(), fails ? this::fail : this::succeed);
    }
  }

  /** Ends a write that hangs. */
  void wake() {
    if (hangs) {
      hangs = false;
      node.cluster().timeline().after(0, this::succeed);
    }
  }

  /** The process has ended. What it was writing may be durable or not. */
  void abort() {
    take().map(Write::record).filter(record -> random.nextBoolean()).ifPresent(this::commit);
  }

  private void succeed() {
    take()
        .ifPresent(write -> {
          commit(write.record());
          long tookNanos = process.now() - write.beganNanos();
          process.platform().run(() -> write.result().complete(tookNanos));
        });
  }

  /** The record may be durable although the write fails. */
  private void fail() {
    take()
        .ifPresent(write -> {
          failed = true;
          node.cluster().world().trace().add(node.index(), Trace.Verb.FAILS_TO_DO, write.record());
          if (random.nextBoolean()) {
            commit(write.record());
          }
          IOException reason = new IOException("the simulated disk failed");
          process.platform().run(() -> write.result().completeExceptionally(reason));
        });
  }

  private Optional<Write> take() {
    Optional<Write> write = underWay;
    underWay = Optional.empty();
    return write;
  }

  private void commit(VoteRecord record) {
    node.store().commit(record);
    node.cluster().watch().persisted(node.index(), record, process.now());
  }
}
