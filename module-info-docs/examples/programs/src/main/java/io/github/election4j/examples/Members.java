/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;

/**
 * Reads the arguments of all programs in this package: the program's own id, then each member.
 *
 * <pre>{@code a  a=127.0.0.1:7401  b=127.0.0.1:7402  c=127.0.0.1:7403}</pre>
 *
 * <p>On several machines, also give the builder a {@code SocketTransport} with TLS.
 */
final class Members {

  private Members() {}

  /** A builder for the member. The caller adds the state directory. */
  static ElectionBuilder member(String... words) {
    // Keeps fencing tokens rising if the cluster is created again, unless it was once recovered.
    ElectionBuilder member = Election.builder(words[0]).firstTermFromClock(true);
    for (int i = 1; i < words.length; i++) {
      String[] idAndAddress = words[i].split("=", 2);
      member.member(idAndAddress[0], idAndAddress[1]);
    }
    return member;
  }
}
