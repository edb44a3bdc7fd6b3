/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import io.github.election4j.Member;

/**
 * Describes the member for which a transport is opened.
 *
 * @param group the name of the cluster; a transport sends this name with every message and refuses
 *     messages from other groups
 * @param self the member, with the address at which the transport must be reachable
 * @param incarnation a number that distinguishes the starts of the member: see {@link
 *     io.github.election4j.wire.Sender}. A later start can have a lower number, so a transport must
 *     not drop messages because of their incarnation
 * @since 0.1
 */
public record TransportContext(String group, Member self, long incarnation) {}
