/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import java.io.IOException;

/**
 * Opens a member's vote store. Pass the provider to {@link
 * io.github.election4j.ElectionBuilder#voteStore}.
 *
 * <p>The library never deletes a record from a store that a provider has opened. To retire a group,
 * close the group's {@code Election} and delete the group's whole record, following the rules
 * described in {@link io.github.election4j.Election#retire}. Never reset only a part of a record,
 * because the member would keep its old identity and could vote twice in a term.
 *
 * @since 0.1
 */
@FunctionalInterface
public interface VoteStoreProvider {

  /**
   * Opens the store and makes sure that no other process uses it. May block for disk I/O.
   *
   * @param group the name of the cluster. A provider may store the records of several groups
   *     separately, or refuse a store that belongs to another group
   * @param memberId the member's id; refuse a store that belongs to another member
   * @return a new store, which the caller closes; never null
   * @throws IOException if the store cannot be opened, is in use, or belongs to another member or
   *     group; the message says what to do
   */
  VoteStore open(String group, String memberId) throws IOException;
}
