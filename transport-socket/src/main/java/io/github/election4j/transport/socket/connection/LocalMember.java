/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.limit.Rejections;
import io.github.election4j.wire.WireCodec;

/**
 * A member of this process, as its streams need to know it.
 *
 * @param rejections the counters of the provider that has opened the member's transport
 */
public record LocalMember(Hello hello, WireCodec codec, Rejections rejections) {}
