/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** The loggers of a member. Exported to the core and the socket transport only. */
package io.github.election4j.internal.log;
