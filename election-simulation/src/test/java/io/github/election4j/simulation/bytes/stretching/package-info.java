/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Runs the byte-level simulation with recorded or lasting delays, to test how members stretch their
 * timeouts.
 */
package io.github.election4j.simulation.bytes.stretching;
