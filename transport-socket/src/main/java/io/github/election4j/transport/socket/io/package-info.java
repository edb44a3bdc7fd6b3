/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The seam between the transport and the operating system: clock, timers, threads, randomness,
 * sockets and name lookups. The transport reaches them only through a {@link
 * io.github.election4j.transport.socket.io.SocketPlatform}, so a simulation can run the real
 * connections on one thread in virtual time.
 *
 * <p>The interfaces mention no type of {@code java.nio.channels}. {@link
 * io.github.election4j.transport.socket.io.NioPlatform} implements them with the JDK. A method that
 * may block says so, and says what a platform with one thread does instead.
 */
package io.github.election4j.transport.socket.io;
