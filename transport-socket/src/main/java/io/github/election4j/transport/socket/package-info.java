/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The transport over TCP, with optional TLS. Programs use {@link
 * io.github.election4j.transport.socket.SocketTransport} and {@link
 * io.github.election4j.transport.socket.SocketTls}.
 *
 * <p>The members of a process that have the same address and options, each in its own group, share
 * a port: one listening socket, one event loop, and the limits on connections and memory. The
 * groups that call another port share one connection to it, on which each group has a stream. There
 * are further connections to a peer whose release cannot share one, and while groups move to a
 * connection with renewed certificates.
 *
 * <h2>Implementation</h2>
 *
 * <p>The subpackages are not exported. Each subpackage uses only the subpackages listed below it,
 * and reports upward through listener interfaces.
 *
 * <dl>
 *   <dt>{@code wiring}
 *   <dd>{@code PortRegistry} opens a {@code Port} for each address, and an {@code Endpoint} for
 *       each member.
 *   <dt>{@code operator}
 *   <dd>The blocking calls of an operator.
 *   <dt>{@code peer}
 *   <dd>{@code PeerConnector} dials and backs off. {@code FailureDetector} reports evidence of a
 *       peer's death.
 *   <dt>{@code connection}
 *   <dd>Connections, streams, calls, and the repetition of heartbeats.
 *   <dt>{@code tls}
 *   <dd>Key files, certificates and handshakes.
 *   <dt>{@code frame}
 *   <dd>The bytes on the wire.
 *   <dt>{@code limit}
 *   <dd>Bounds on connections, requests and memory, and their counters.
 *   <dt>{@code io}
 *   <dd>{@code SocketPlatform}: clock, event loop, threads, sockets and name lookups. A simulation
 *       replaces it.
 *   <dt>{@code log}
 *   <dd>A log that never blocks.
 * </dl>
 *
 * <h2>Threads</h2>
 *
 * <dl>
 *   <dt>{@code election-socket-ID}
 *   <dd>The event loop of a port. It accepts, connects, reads, runs timers, and hands requests and
 *       replies to the engine. Only this thread opens and closes connections, and changes the state
 *       of peers.
 *   <dt>{@code election-socket-ID-request}
 *   <dd>A virtual thread for each request whose handler may block: an operator's command, or any
 *       request if the handler is not an engine.
 *   <dt>{@code election-socket-name-HOST}
 *   <dd>One thread for each name lookup in progress.
 *   <dt>{@code election-socket-ID-tls}, {@code election-socket-tls-files}
 *   <dd>The slow parts of TLS handshakes, and the reloading of key files. Both end when idle.
 *   <dt>{@code election-socket-log}
 *   <dd>Calls the logger, and ends when idle.
 * </dl>
 *
 * <p>A thread that sends a message normally writes it to the socket itself. A heartbeat that needs
 * no disk write therefore wakes one thread on the follower, and the reply wakes one thread on the
 * leader. The messages that a thread sends to the same process in one {@link
 * io.github.election4j.spi.Turn} are combined into few writes, usually one.
 */
package io.github.election4j.transport.socket;
