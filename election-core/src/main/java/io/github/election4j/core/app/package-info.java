/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The threads that run code of the application: tasks, listeners and observers. The driver hands
 * work to them and never waits, so a slow listener cannot cost a lease.
 *
 * <p>Begin with {@code EventDispatcher}.
 */
package io.github.election4j.core.app;
