/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The {@code election} command. The entry point is {@code Main}, which lists the subcommands. The
 * packages {@code console} and {@code process} do not depend on any other package of the command.
 */
package io.github.election4j.cli;
