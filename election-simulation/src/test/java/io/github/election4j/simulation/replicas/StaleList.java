/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;

import io.github.election4j.core.replicas.facts.Listing;
import io.github.election4j.core.testkit.Timeline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The name service of replicas. Each answer is the list of some moment within the staleness, or a
 * read of the {@link #records}.
 */
final class StaleList {

  final PodRecords records;

  private final ReplicaPlan plan;
  private final Timeline timeline;
  private final RandomGenerator random;
  private final ReplicaHosts hosts;

  /** The listed hosts, by the true time from which they were the list. */
  private final NavigableMap<Long, List<Integer>> history = new TreeMap<>();

  private long brokenUntil;
  private final Map<Integer, Long> brokenUntilByHost = new HashMap<>();
  private final Map<Integer, Long> refusedUntilByHost = new HashMap<>();
  private long callerAloneUntil;
  private List<StaleList> alsoListed = List.of();
  private long alsoListedUntil;
  private Set<Integer> cutOff = Set.of();

  StaleList(Site site) {
    records = new PodRecords(site);
    plan = site.plan();
    timeline = site.timeline();
    random = site.random();
    hosts = site.hosts();
    history.put(Long.MIN_VALUE, List.of());
  }

  void publish(List<Integer> listed) {
    history.put(timeline.now(), listed);
  }

  void breakFor(long nanos) {
    brokenUntil = Math.max(brokenUntil, timeline.now() + nanos);
  }

  /** As for a pod that has lost its permission, or its way to the API server. */
  void breakFor(int host, long nanos) {
    brokenUntilByHost.merge(host, timeline.now() + nanos, Math::max);
  }

  /** As for a pod that was deleted by force, or whose token is late in rotating. */
  void refuseTokenFor(int host, long nanos) {
    refusedUntilByHost.merge(host, timeline.now() + nanos, Math::max);
  }

  long brokenUntil() {
    return brokenUntil;
  }

  void listCallerAloneFor(long nanos) {
    callerAloneUntil = Math.max(callerAloneUntil, timeline.now() + nanos);
  }

  /** As with a selector that matches another application's pods too. */
  void alsoList(StaleList other, long nanos) {
    alsoListed = List.of(other);
    alsoListedUntil = timeline.now() + nanos;
  }

  /** Only a list that lies depends on partitions. */
  void onPartition(Set<Integer> inside) {
    cutOff = inside;
  }

  /**
   * The lookups of one process, whose cache is current, as old as it may be, or anything between.
   */
  Supplier<CompletableFuture<Listing>> newClient(int host, long stalenessNanos) {
    int cache = random.nextInt(3);
    return () -> {
      long age = cache == 2 ? random.nextLong(stalenessNanos + 1) : cache * stalenessNanos;
      Listing answer =
          plan.listsPods()
              ? records.read()
              : Listing.ofAddresses(
                  listedAt(timeline.now() - age, host).stream().map(hosts::memberAt).toList());
      CompletableFuture<Listing> result = new CompletableFuture<>();
      long delay =
          random.nextLong(random.nextInt(20) == 0 && plan.isLossy() ? 1_500 : 5) * MILLISECOND;
      timeline.after(delay, () -> complete(result, answer, host));
      return result;
    };
  }

  /** While the list is broken, one lookup in eight never returns. */
  private void complete(CompletableFuture<Listing> result, Listing answer, int host) {
    if (timeline.now() < refusedUntilByHost.getOrDefault(host, 0L)) {
      result.completeExceptionally(new UncheckedIOException(new AccessDeniedException("401")));
    } else if (timeline.now() >= Math.max(brokenUntil, brokenUntilByHost.getOrDefault(host, 0L))) {
      result.complete(answer);
    } else if (!plan.listsPods() && random.nextBoolean()) {
      result.complete(Listing.ofAddresses(List.of()));
    } else if (random.nextInt(4) != 0) {
      result.completeExceptionally(new IOException("the name service is down"));
    }
  }

  private List<Integer> listedAt(long time, int caller) {
    if (timeline.now() < callerAloneUntil) {
      return List.of(caller);
    }
    List<Integer> listed =
        Stream.concat(
                Stream.of(this),
                alsoListed.stream().filter(other -> timeline.now() < alsoListedUntil))
            .flatMap(list -> list.history.floorEntry(time).getValue().stream())
            .distinct()
            .toList();
    return switch (plan.source()) {
      case NAME, LATE_NAME, PODS -> listed;
      case FIXED -> IntStream.range(0, plan.hosts()).boxed().toList();
      case LYING ->
          listed.stream().filter(host -> cutOff.contains(host) == cutOff.contains(caller)).toList();
    };
  }
}
