/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** What a member reports to an operator. Exported to the core and the command only. */
package io.github.election4j.internal.report;
