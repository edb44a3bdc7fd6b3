/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.io;

/** A monotonic clock. Its origin is arbitrary, so times are compared by their difference. */
@FunctionalInterface
public interface Clock {

  Clock SYSTEM = System::nanoTime;

  long nanoTime();
}
