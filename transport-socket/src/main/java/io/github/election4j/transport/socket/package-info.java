/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** The transport over TCP. */
package io.github.election4j.transport.socket;
