/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.wiring;

/** Lets tests of other packages hold a {@link Port} between two steps of closing. */
public final class PortInternals {

  private PortInternals() {}

  /** Removes a member from its port, as its close does, but lets the port's loop run on. */
  public static void remove(Endpoint member) {
    member.port().remove(member.registration().server());
  }

  /** Undoes {@link #remove}, so that the member's close shuts the port down. */
  public static void restore(Endpoint member) {
    member.port().add(member.registration());
  }
}
