/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** Adapts the timeouts to observed delays (design, section 7). Begin with {@code Stretcher}. */
package io.github.election4j.core.driver.timeouts;
