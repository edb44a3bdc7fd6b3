/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The service provider interfaces. An application needs none of these types.
 *
 * <h2>For transports</h2>
 *
 * <p>Implement {@link io.github.election4j.spi.ByteTransport}: one method sends bytes, and another
 * method receives them. No other type of this package is needed.
 *
 * <p>A transport that needs more speed, or that detects crashed peers, handles the messages itself.
 * It implements {@link io.github.election4j.spi.TransportProvider}, {@link
 * io.github.election4j.spi.EnvelopeTransport} and optionally {@link
 * io.github.election4j.spi.NonBlockingTransport}, which both extend {@link
 * io.github.election4j.spi.Transport}.
 *
 * <ul>
 *   <li>The library passes in a {@link io.github.election4j.spi.TransportContext}, a {@link
 *       io.github.election4j.spi.RequestHandler} for incoming requests, and a {@link
 *       io.github.election4j.spi.ReplyReceiver} for each call that does not block.
 *   <li>A transport reports the identity of peers, suspected crashes and errors through {@link
 *       io.github.election4j.spi.Speaker}, {@link io.github.election4j.spi.Evidence}, {@link
 *       io.github.election4j.spi.ForeignPeerException} and {@link
 *       io.github.election4j.spi.RequestRefusedException}.
 *   <li>{@link io.github.election4j.spi.ServedHandler} and {@link io.github.election4j.spi.Turn}
 *       are optional helpers. A provider that has settings of its own reads them from a {@link
 *       io.github.election4j.spi.PropertySource}, with the parsers of {@link
 *       io.github.election4j.spi.PropertyValues}.
 * </ul>
 *
 * <h2>For vote stores</h2>
 *
 * <p>Implement {@link io.github.election4j.spi.VoteStore} and {@link
 * io.github.election4j.spi.VoteStoreProvider}.
 *
 * <h2>For monitoring plug-ins</h2>
 *
 * <p>Implement {@link io.github.election4j.spi.ElectionObserverProvider} and {@link
 * io.github.election4j.spi.ElectionObserver}, which receives each {@link
 * io.github.election4j.spi.Observation}.
 *
 * <h2>For the library itself</h2>
 *
 * <p>The types that connect the builder with {@code election-core} and with the {@code election}
 * command are public only because other modules use them. No provider needs them, so this
 * documentation omits them.
 *
 * <h2>Tests</h2>
 *
 * <p>The test-jar of this module contains abstract test classes for the contracts of a transport
 * and of a vote store, with a test for each sentence of the contract.
 */
package io.github.election4j.spi;
