/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The data that a member reports to an operator. Exported only to the core and the command-line
 * tool.
 */
package io.github.election4j.internal.report;
