/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** A log that never blocks its caller, and the description of exceptions. */
package io.github.election4j.transport.socket.log;
