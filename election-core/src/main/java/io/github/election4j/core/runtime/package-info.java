/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Wires the parts of an election together, and implements the API on top of them. Every blocking
 * wait of the core is here, on a thread of the caller or of a close, and never in a step.
 */
package io.github.election4j.core.runtime;
