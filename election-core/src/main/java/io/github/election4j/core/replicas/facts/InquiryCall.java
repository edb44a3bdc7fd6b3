/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

/**
 * An inquiry that this replica has sent.
 *
 * @param entry what the list had said about the callee's address when the inquiry left. The reply
 *     proves that its process was still there after those answers
 */
public record InquiryCall(long sentNanos, ListEntry entry) {}
