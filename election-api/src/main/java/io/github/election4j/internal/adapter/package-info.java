/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Makes a {@code Transport} of a {@code ByteTransport}. Not part of the API.
 *
 * <pre>
 * caller:  ByteAdapter, ByteClient, Calls    then the author's call
 * callee:  the author's serve    then SharedAddress, Router, the engine's handler
 * </pre>
 *
 * <p>{@code Frame}, {@code Calls} and {@code Router} have the whole protocol. They never block,
 * read no clock and start no thread, so the simulations run them. The other classes add the
 * threads, the timeouts and closing.
 */
package io.github.election4j.internal.adapter;
