/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The table of settings, and the rules for settings that are given as strings, such as a replica
 * list. The property keys and the command-line options are both derived from the table. This
 * package is not public API: it is exported only to the core, the command-line tool and the Spring
 * starter.
 */
package io.github.election4j.internal.settings;
