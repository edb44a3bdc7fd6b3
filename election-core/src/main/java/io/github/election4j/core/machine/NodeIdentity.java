/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Member;

/**
 * This member, with its initial incarnation and identity. A stored identity wins over the hint, and
 * the incarnation is always above the stored one.
 */
public record NodeIdentity(Member self, long incarnationHint, long identityHint) {}
