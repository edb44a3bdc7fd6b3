/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.util.Optional;

/**
 * Stores a member's vote record, which must survive a crash. The engine calls one method at a time,
 * but not always from the same thread. {@link #load} and {@link #save} may block for disk I/O. The
 * member may be waiting for these calls, so a store must not call the {@link
 * io.github.election4j.Election} that it serves, nor wait for another thread that calls that {@code
 * Election}.
 *
 * @since 0.1
 */
public interface VoteStore extends AutoCloseable {

  /**
   * Reads the newest completely saved record. The returned record must be durable, so if a failed
   * save has left the record in a cache, fsync the record before returning it.
   *
   * @return the record, or empty if none was ever saved here; never null
   * @throws IOException if there is a record that cannot be read; the message says what to do.
   *     Never return empty in this case, because a member without its record may vote twice
   */
  Optional<VoteRecord> load() throws IOException;

  /**
   * Makes a record durable: once this method has returned, a crash of the process or the machine
   * does not lose the record. If the method fails or the process dies during the call, {@link
   * #load()} returns either this record or the previous record, but never a partial record.
   *
   * @param record the record; not null
   * @throws IOException if the record may not be durable, or the store is closed; the member then
   *     stops taking part in elections
   */
  void save(VoteRecord record) throws IOException;

  /**
   * Releases the store, so that another process can open the store. Idempotent; never throws;
   * deletes nothing.
   */
  @Override
  void close();
}
