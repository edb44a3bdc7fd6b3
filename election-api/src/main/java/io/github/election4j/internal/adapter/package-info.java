/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Adapts a {@code ByteTransport} to the {@code Transport} interface. Not part of the API.
 *
 * <pre>
 * caller:  ByteAdapter, ByteClient, Calls, and then ByteTransport.call
 * callee:  ByteTransport.serve, and then SharedAddress, Router, the engine's handler
 * </pre>
 *
 * <p>{@code Frame}, {@code Calls} and {@code Router} implement the whole protocol. They never
 * block, read a clock or start a thread, so the simulations can run them. The other classes manage
 * the threads, the timeouts and the shutdown.
 */
package io.github.election4j.internal.adapter;
