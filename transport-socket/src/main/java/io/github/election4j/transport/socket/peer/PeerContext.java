/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.peer;

import io.github.election4j.transport.socket.connection.ConnectionPool;
import io.github.election4j.transport.socket.connection.Timeouts;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.io.SocketPlatform;

/** What the connectors of all members at one port share. */
public record PeerContext(
    SocketPlatform platform,
    EventLoop loop,
    Timeouts timeouts,
    ConnectionPool pool,
    Probers probers,
    NameLookups lookups) {}
