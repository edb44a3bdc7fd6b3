/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The {@code election} command. The engine, {@code io.github.election4j.core}, is loaded as a
 * service, so {@code jlink} does not add that module to a runtime image by default.
 */
module io.github.election4j.cli {
  requires io.github.election4j;
  requires io.github.election4j.transport.socket;

  uses io.github.election4j.spi.TransportProvider;
}
