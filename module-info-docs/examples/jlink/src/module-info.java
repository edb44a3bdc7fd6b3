/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/** Requires only the API. The engine and the transport are services, which jlink must add. */
module com.example.app {
  requires io.github.election4j;
}
