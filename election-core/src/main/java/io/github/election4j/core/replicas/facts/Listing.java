/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

import io.github.election4j.Member;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The answer of one lookup.
 *
 * @param members each listed address once
 * @param pods the pods at those addresses; empty unless the list is one of pods. Two pods have the
 *     same address while the record of the earlier one lags
 */
public record Listing(List<Member> members, List<ListedPod> pods) {

  public static Listing ofAddresses(List<Member> members) {
    return new Listing(members, List.of());
  }

  public static Listing ofPods(List<ListedPod> pods) {
    return new Listing(pods.stream().map(ListedPod::member).distinct().toList(), pods);
  }

  /** The part of a list of pods that describes one of them. */
  public Listing ofPod(String uid) {
    return ofPods(pods.stream().filter(pod -> pod.uid().equals(uid)).toList());
  }

  /** The pods by the id of their address. */
  public Map<String, List<ListedPod>> podsById() {
    return pods.stream().collect(Collectors.groupingBy(pod -> pod.member().id()));
  }
}
