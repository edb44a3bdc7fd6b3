/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.core.replicas.facts.ListedPod;
import io.github.election4j.core.replicas.facts.Listing;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * What the API server knows of one application's pods. A read is consistent, but the kubelet
 * reports late: a record appears after the pod's first process has started, and stays after the pod
 * has ended and its address is free.
 */
final class PodRecords {

  /** The longest delay of a status. */
  static final long MAX_LAG_NANOS = 8 * SECOND;

  private final Site site;
  private final Map<String, ListedPod> recorded = new LinkedHashMap<>();
  private final Set<String> ended = new HashSet<>();
  private final Map<String, Long> stalledUntil = new HashMap<>();
  private int reads;

  PodRecords(Site site) {
    this.site = site;
  }

  /** Delays the statuses of an address: an end by half of a time, and a start by all of it. */
  void stall(String address, long nanos) {
    stalledUntil.put(address, site.timeline().now() + nanos);
  }

  private long stallNanos(ListedPod pod) {
    return stalledUntil.getOrDefault(pod.address(), 0L) - site.timeline().now();
  }

  /** A pod whose image is never pulled is never reported. */
  void onStarted(ListedPod pod) {
    site.timeline()
        .after(
            Math.max(lagNanos(), stallNanos(pod)),
            () -> {
              if (!ended.contains(pod.uid())) {
                site.hosts().trace(pod.address(), pod.name() + " is recorded");
                recorded.put(pod.uid(), pod);
              }
            });
  }

  void onEnded(ListedPod pod) {
    ended.add(pod.uid());
    site.timeline().after(Math.max(lagNanos(), stallNanos(pod) / 2), () -> delete(pod));
  }

  /** By force, unless the pod has ended. */
  void delete(ListedPod pod) {
    ended.add(pod.uid());
    site.hosts().trace(pod.address(), pod.name() + " is deleted");
    recorded.remove(pod.uid());
  }

  private long lagNanos() {
    RandomGenerator random = site.random();
    return site.plan().isLossy() && random.nextInt(3) == 0
        ? random.nextLong(MAX_LAG_NANOS)
        : random.nextLong(random.nextBoolean() ? MILLISECOND : SECOND);
  }

  Listing read() {
    reads++;
    return Listing.ofPods(List.copyOf(recorded.values()));
  }

  int reads() {
    return reads;
  }
}
