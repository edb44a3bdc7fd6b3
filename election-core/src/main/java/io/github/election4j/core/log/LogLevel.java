/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.log;

/**
 * The levels at which tasks and jobs log. They have the names of {@code System.Logger}'s levels.
 */
public enum LogLevel {
  INFO,
  WARNING,
  ERROR
}
