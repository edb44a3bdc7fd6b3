/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * A log that never blocks its caller, and the description of exceptions. A close waits briefly for
 * the queued lines. Begin with {@code Log}.
 */
package io.github.election4j.transport.socket.log;
