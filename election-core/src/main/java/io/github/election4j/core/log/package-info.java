/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The log of a member, its filter for repeated lines, and its queue. Begin with {@code MemberLog}.
 * Logging never blocks the caller, but a close waits briefly for the queued lines.
 *
 * <p>This log and the socket transport's log get their loggers from the API's internal class {@code
 * Loggers}, which keeps them working while the JVM shuts down.
 */
package io.github.election4j.core.log;
