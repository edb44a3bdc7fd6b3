/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** What all parts of a driver share: its executor, its published view and its listener. */
package io.github.election4j.core.driver.context;
