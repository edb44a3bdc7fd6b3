/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.replicas.facts.ListedPod;
import io.github.election4j.core.replicas.facts.Listing;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Remembers the name of the pod at each address, for messages. No rule depends on it. */
final class PodNames {

  private Map<String, String> byAddress = Map.of();

  /** The addresses of the latest answer, also those that have no name. */
  private final Set<String> listed = new HashSet<>();

  Map<String, String> byAddress() {
    return byAddress;
  }

  /** An address with two pods gets no name, because it is unknown which of them has ended. */
  void onListed(Listing answer) {
    listed.clear();
    answer.pods().forEach(pod -> listed.add(pod.address()));
    byAddress =
        answer.podsById().values().stream()
            .filter(pods -> pods.size() == 1)
            .map(List::getFirst)
            .collect(
                Collectors.toUnmodifiableMap(
                    ListedPod::address, ListedPod::name, (first, second) -> first));
  }

  /** For a follower, which would not notice that another address has passed to a new pod. */
  void keepOnly(Configuration members) {
    listed.retainAll(
        members.members().stream().map(ConfigurationMember::address).collect(Collectors.toSet()));
    byAddress =
        listed.stream()
            .filter(byAddress::containsKey)
            .collect(Collectors.toUnmodifiableMap(address -> address, byAddress::get));
  }

  boolean hasAll(Configuration members) {
    return members.members().stream().allMatch(member -> listed.contains(member.address()));
  }
}
