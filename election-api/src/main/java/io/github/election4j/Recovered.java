/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

/**
 * The state of a member after a {@linkplain ElectionRecovery recovery}. No component is null.
 *
 * @param memberId the id of the member that owns the state directory
 * @param group the name of the cluster
 * @param term the new term
 * @param configurationId the id of the new configuration, as {@code term.version}
 * @since 0.1
 */
public record Recovered(String memberId, String group, long term, String configurationId) {}
