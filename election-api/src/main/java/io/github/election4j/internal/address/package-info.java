/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** Parses addresses without name lookups or other I/O. Exported only to the library's modules. */
package io.github.election4j.internal.address;
