/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.Leadership;
import io.github.election4j.Member;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs one election for each shard. Its leader works on the shard, so the work is spread over all
 * machines. Shards can be added and retired, and machines replaced. Not thread-safe.
 */
final class Shards implements AutoCloseable {

  /** Does one step of a shard's work. A hand-over waits for the step, by default for 0.9 s. */
  @FunctionalInterface
  interface Worker {
    void work(String shard, Leadership leadership) throws Exception;
  }

  private final Member self;
  private final Supplier<List<Member>> machines;
  private final Path state;
  private final Worker worker;
  private final Map<String, Election> elections = new HashMap<>();
  private final BlockingQueue<ElectionException> failures = new LinkedBlockingQueue<>();

  /**
   * All shards follow {@code machines}, so a machine is replaced by changing that list. It must
   * have the same source on all machines, or their leaders undo each other's changes.
   */
  Shards(Member self, Supplier<List<Member>> machines, Path state, Worker worker) {
    this.self = self;
    this.machines = machines;
    this.state = state;
    this.worker = worker;
  }

  /**
   * Takes its own id, then each member: {@code a a=127.0.0.1:7401 b=127.0.0.1:7402}. Start each
   * process in its own folder. On several machines, {@link #builder} needs a {@code
   * SocketTransport} with TLS.
   */
  public static void main(String... words) throws InterruptedException {
    List<Member> machines =
        Stream.of(words)
            .skip(1)
            .map(word -> word.split("=", 2))
            .map(member -> Member.of(member[0], member[1]))
            .toList();
    Shards shards =
        new Shards(
            machines.stream()
                .filter(member -> member.id().equals(words[0]))
                .findAny()
                .orElseThrow(),
            () -> machines,
            Path.of("state"),
            (shard, leadership) -> System.out.printf("%s in term %d%n", shard, leadership.term()));
    shards.add(List.of("shard-0", "shard-1", "shard-2", "shard-3"));
    // The process exits if an election fails, so that its supervisor can restart it.
    throw shards.awaitFailure();
  }

  /** Blocks until the member of any shard has failed. */
  ElectionException awaitFailure() throws InterruptedException {
    return failures.take();
  }

  /** Bootstraps new shards with the current machines, and resumes those that are on record. */
  void add(List<String> shards) {
    List<String> all = new ArrayList<>(elections.keySet());
    all.addAll(shards);
    Map<String, List<Member>> ranked = Member.rankedEvenly(all, machines.get());
    start(shards, shard -> builder(shard).members(ranked.getOrDefault(shard, List.of())));
  }

  /** On a new machine, starts the shards that the other machines run already. */
  void join(List<String> shards) {
    start(shards, shard -> builder(shard).joining(self.address()));
  }

  /** Ends the shards and removes their records. Call it on each machine. */
  void retire(List<String> shards) {
    Election.closeAll(
        shards.stream().filter(elections::containsKey).map(elections::remove).toList());
    Election.retire(state, shards);
  }

  /** All elections share one port and one state directory. */
  private ElectionBuilder builder(String shard) {
    return Election.builder(self.id())
        .group(shard)
        .transport("socket")
        .stateDirectory(state)
        .firstTermFromClock(true)
        .yieldAfter(Duration.ofSeconds(2));
  }

  private void start(List<String> shards, Function<String, ElectionBuilder> member) {
    for (Election election : Election.startAll(shards.stream().map(member).toList())) {
      String shard = election.status().group();
      elections.put(shard, election);
      election.syncMembers(machines, Duration.ofSeconds(1));
      election.whileLeader(leadership -> work(election, shard));
      Thread.startVirtualThread(() -> watch(election));
    }
  }

  private void work(Election election, String shard) throws Exception {
    while (election.runJobIfLeader("shard", job -> worker.work(shard, job))) {
      Thread.sleep(Duration.ofSeconds(1));
    }
  }

  private void watch(Election election) {
    try {
      election.awaitStop();
    } catch (ElectionException failure) {
      failures.add(failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    Election.closeAll(elections.values());
  }
}
