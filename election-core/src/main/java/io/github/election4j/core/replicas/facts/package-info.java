/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * What a replica has been told, without any conclusion. The facts are immutable records: a {@code
 * ListAnswer}, an {@code InquiryCall} with the {@code ListEntry} that was in force when it left,
 * and its {@code InquiryReply}. A {@code Contact} holds the latest of them for one address.
 */
package io.github.election4j.core.replicas.facts;
