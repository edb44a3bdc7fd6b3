/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The blocking calls of an operator, over sockets of their own. They are not simulated. *
 *
 * <p>One connection serves all groups. Begin with {@code OperatorSession}.
 */
package io.github.election4j.transport.socket.operator;
