/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.driver.context.GroupListener;
import io.github.election4j.core.records.RecordFile;
import io.github.election4j.core.work.TaskLauncher;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.wire.VoteRecord;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The components that execute a driver's effects. None of them may block.
 *
 * @param store begins to save a vote record; the result completes after the fsync, with the
 *     duration of the write in nanoseconds
 * @param onEnd runs when the driver has ended and will save no more records; runs again later if it
 *     throws
 */
public record Outputs(
    NonBlockingTransport transport,
    Function<VoteRecord, CompletableFuture<Long>> store,
    RecordFile records,
    TaskLauncher launcher,
    EventSink events,
    GroupListener listener,
    Runnable onEnd) {}
