/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The messages of the election protocol, a member's durable vote record, and the binary encodings
 * of both.
 *
 * <p>The messages and records are immutable values. Their constructors throw {@link
 * java.lang.IllegalArgumentException} if a value is out of bounds. A transport needs only {@link
 * io.github.election4j.wire.WireCodec} to carry the messages. This package does not depend on the
 * other exported packages of the library.
 */
package io.github.election4j.wire;
