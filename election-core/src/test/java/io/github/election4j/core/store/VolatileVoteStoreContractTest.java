/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import io.github.election4j.spi.VoteStore;
import io.github.election4j.testkit.VoteStoreContract;
import org.junit.jupiter.api.DisplayName;

@DisplayName("VolatileVoteStore satisfies the contract of a vote store while it is open")
final class VolatileVoteStoreContractTest extends VoteStoreContract {

  @Override
  protected VoteStore open() {
    return new NonBlockingVoteStore.Volatile();
  }
}
