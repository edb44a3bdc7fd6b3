/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The vote file and its group commit. Begin with {@code FileVoteStore} and {@code GroupCommit}.
 *
 * <p>Writes are asynchronous: an effect of the machine begins a write, and the completion of the
 * write is an input. Records that arrive during a write are merged. A later record never revokes a
 * vote or a promise, so a reply waits only for its own record.
 *
 * <p>Each state directory has its own thread, because a disk that hangs must not stop the votes in
 * another directory ({@code SharedVotesTest}).
 */
package io.github.election4j.core.store;
