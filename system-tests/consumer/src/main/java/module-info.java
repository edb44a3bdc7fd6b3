/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * An application with a transport of its own, as somebody writes it who has the published artefacts
 * alone.
 */
module com.example.app {
  requires io.github.election4j;

  provides io.github.election4j.spi.TransportProvider with
      com.example.app.DirectTransportProvider;
}
