/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Records elections, hand-overs, fsyncs, late heartbeats and refused requests as events of the JDK
 * Flight Recorder. It is enough to put this module on the module path or class path. While no
 * recording is running, the module records nothing and costs almost nothing.
 *
 * <p>The names of the events are {@code io.github.election4j.*} and their category is {@code
 * Election4j}.
 *
 * @provides io.github.election4j.spi.ElectionObserverProvider that writes the events
 */
module io.github.election4j.jfr {
  requires io.github.election4j;
  requires jdk.jfr;

  provides io.github.election4j.spi.ElectionObserverProvider with
      io.github.election4j.jfr.FlightObserverProvider;
}
