/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Tells the operator what a replica waits for and what endangers its cluster. {@code Waits} and
 * {@code OutageRisks} find values, and {@code Wording} puts those and the rules' results into
 * words. No decision depends on this package.
 */
package io.github.election4j.core.replicas.explain;
