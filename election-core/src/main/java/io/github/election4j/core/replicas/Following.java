/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.wire.Configuration;
import java.util.OptionalLong;

/** A member that hears its leader, and has nothing to settle. It calls nobody. */
record Following(Parts parts) implements Phase {

  /** Only a voter looks the list up, when a pod has joined, to know that pod by its name. */
  @Override
  public OptionalLong review(Review review) {
    Configuration members = review.status.configuration();
    parts.podNames.keepOnly(members);
    if (parts.rules.hasPodNames()
        && members.isVoter(parts.settings.self().id())
        && !parts.podNames.hasAll(members)) {
      parts.lookups.lookUp(review);
      return OptionalLong.of(Times.LOOKUP_INTERVAL);
    }
    parts.lookups.pause();
    return OptionalLong.empty();
  }
}
