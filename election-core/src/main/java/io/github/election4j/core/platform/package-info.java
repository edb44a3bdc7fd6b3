/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The only way from the core to clocks, timers, threads and randomness. {@link
 * io.github.election4j.core.platform.SystemPlatform} uses the JDK; a simulation replaces it to run
 * the same driver on one thread in virtual time.
 *
 * <p>Begin with {@code Platform}. The package {@code log} is the one exception: it has its own
 * clock and thread.
 */
package io.github.election4j.core.platform;
