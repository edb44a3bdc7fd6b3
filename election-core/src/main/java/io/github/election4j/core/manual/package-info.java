/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The member behind {@code ManualElection}: the real tasks and jobs, without a state machine, a
 * transport or a disk. It has no lease, so it uses its own threads and clock instead of a platform.
 * Start at {@code DefaultManualMember}.
 */
package io.github.election4j.core.manual;
