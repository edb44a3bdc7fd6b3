/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Bounds the connections, requests and memory that others can make a port hold, and counts
 * rejections.
 *
 * <p>Begin with {@code Admission}.
 */
package io.github.election4j.transport.socket.limit;
