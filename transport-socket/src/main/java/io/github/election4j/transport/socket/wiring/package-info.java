/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Assembles the transport. {@code SocketProvider} is the entry point, {@code PortRegistry} owns the
 * {@code Port}s of a process, and an {@code Endpoint} is the transport of one member.
 */
package io.github.election4j.transport.socket.wiring;
