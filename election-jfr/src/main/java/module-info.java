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
 * Election4j}. The first command describes each event and its fields, and the second prints the
 * events of a recording:
 *
 * <pre>
 * jfr metadata --categories Election4j recording.jfr
 * jfr print --categories Election4j recording.jfr
 * </pre>
 *
 * <p>The field {@code took} is more exact than {@code duration}, but for a {@code Leadership} it
 * includes any step of the wall clock. Only {@code ForcedWrite} has a threshold, of 20 ms, which
 * {@code
 * -XX:StartFlightRecording:+io.github.election4j.ForcedWrite#threshold=1ms,filename=recording.jfr}
 * changes. An event without a duration is never recorded if you give it a threshold above 0.
 *
 * @provides io.github.election4j.spi.ElectionObserverProvider that writes the events
 */
module io.github.election4j.jfr {
  requires io.github.election4j;
  requires jdk.jfr;

  provides io.github.election4j.spi.ElectionObserverProvider with
      io.github.election4j.jfr.FlightObserverProvider;
}
