/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Mutual TLS: reading keys, checking certificates, and mapping their names to members. It uses real
 * threads, files and clocks, and is not simulated.
 *
 * <p>Begin with {@code PortTls}.
 */
package io.github.election4j.transport.socket.tls;
