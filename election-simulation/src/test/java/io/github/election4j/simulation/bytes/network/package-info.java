/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The links, TCP connections, host names and event loops under the socket transport in the
 * byte-level simulation.
 */
package io.github.election4j.simulation.bytes.network;
