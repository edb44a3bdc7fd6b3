/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.driver.context.GroupListener;
import io.github.election4j.internal.work.TaskLauncher;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.wire.VoteRecord;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Where the effects of one driver go. None of these may block.
 *
 * @param store begins to save a record, and completes after the fsync with the nanoseconds it took
 * @param onEnd runs when the driver has ended and will save nothing more; again if it has thrown
 */
public record Outputs(
    NonBlockingTransport transport,
    Function<VoteRecord, CompletableFuture<Long>> store,
    TaskLauncher launcher,
    EventSink events,
    GroupListener listener,
    Runnable onEnd) {}
