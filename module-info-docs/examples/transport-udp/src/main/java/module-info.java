/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/** Carries the messages of an election in datagrams, under the name {@code udp}. */
module io.github.election4j.examples.udp {
  requires transitive io.github.election4j;

  exports io.github.election4j.examples.udp;

  provides io.github.election4j.spi.TransportProvider with
      io.github.election4j.examples.udp.UdpTransport;
}
