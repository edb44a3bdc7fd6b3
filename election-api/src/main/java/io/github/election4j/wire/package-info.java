/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The messages of the election protocol, a member's durable vote record, and the binary encodings
 * of both.
 *
 * <p>The messages and records are immutable values. Their constructors throw {@link
 * java.lang.IllegalArgumentException} if a value is out of bounds. A transport uses {@link
 * io.github.election4j.wire.WireCodec} to convert the messages to and from bytes. This package does
 * not depend on the packages {@code io.github.election4j} and {@code io.github.election4j.spi}.
 */
package io.github.election4j.wire;
