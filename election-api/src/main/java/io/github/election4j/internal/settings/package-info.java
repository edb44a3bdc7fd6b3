/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The table of settings, and the rules for settings that are given as text, such as a list of
 * replicas. Properties and the options of the command both derive from it. Exported only to the
 * core and the command, so it is no API.
 */
package io.github.election4j.internal.settings;
