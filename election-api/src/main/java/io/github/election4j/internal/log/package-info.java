/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** Provides a member's loggers. Exported only to the core and the socket transport. */
package io.github.election4j.internal.log;
