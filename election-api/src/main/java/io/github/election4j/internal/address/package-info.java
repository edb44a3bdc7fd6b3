/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** Reads addresses without a lookup or any other I/O. Exported only to our own modules. */
package io.github.election4j.internal.address;
