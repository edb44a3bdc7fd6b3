/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import io.github.election4j.PeerStatus;
import java.io.IOException;

/**
 * Thrown if the member that replies at an address is not the expected member. A transport that can
 * detect the mismatch throws this exception from {@link Transport#call}, either directly or as a
 * cause of another {@link IOException}; the caller's {@linkplain PeerStatus status} then reports
 * the problem.
 *
 * @since 0.1
 */
public final class ForeignPeerException extends IOException {

  private static final long serialVersionUID = 1L;

  /** Whether the peer belongs to another group. */
  private final boolean otherGroup;

  /**
   * Creates an exception that describes the member that was found.
   *
   * @param message identifies the member that was found and the member that was expected; not null
   * @param otherGroup true for a member of a different group, false for an unexpected member of
   *     this group
   */
  public ForeignPeerException(String message, boolean otherGroup) {
    super(message);
    this.otherGroup = otherGroup;
  }

  /**
   * Returns whether the peer is a member of another group.
   *
   * @return false if the peer is an unexpected member of this group
   */
  public boolean isOfOtherGroup() {
    return otherGroup;
  }
}
