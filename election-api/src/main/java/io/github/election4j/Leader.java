/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

/**
 * The elected leader, as known to a member. Only the leader itself knows whether it is active yet.
 *
 * @param id the leader's member id; not null
 * @param address the leader's address; empty if it is not known yet; not null
 * @param term the leader's term, which is also the fencing token
 * @since 0.1
 */
public record Leader(String id, String address, long term) {

  /** Creates an instance; no component may be null. */
  public Leader {
    requireNonNull(id, "id");
    requireNonNull(address, "address");
  }

  /**
   * Compares all components. Implemented explicitly, because a record's generated method is slow on
   * its first call.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof Leader leader
        && term == leader.term
        && id.equals(leader.id)
        && address.equals(leader.address);
  }

  @Override
  public int hashCode() {
    return id.hashCode() * 31 + Long.hashCode(term);
  }
}
