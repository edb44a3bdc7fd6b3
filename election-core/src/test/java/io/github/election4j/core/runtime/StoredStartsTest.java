/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.store.FileVoteStore;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Vote records whose incarnation numbers came from a clock")
class StoredStartsTest {

  private static final List<Member> MEMBERS =
      List.of(Member.of("a", "a"), Member.of("b", "b"), Member.of("c", "c"));

  @Test
  @DisplayName("Members elect a leader from vote records with incarnation numbers from a clock")
  void storedStarts(@TempDir Path directory) throws Exception {
    List<Election> running = new ArrayList<>();
    try (InMemoryNetwork network = new InMemoryNetwork()) {
      try {
        for (Member member : MEMBERS) {
          Path state = directory.resolve(member.id());
          store(state, member.id(), MEMBERS);
          ElectionBuilder builder = Clusters.builder(member.id(), Clusters.QUICK);
          builder.members(MEMBERS).transport(network.transport()).rehearse(false);
          running.add(builder.stateDirectory(state).start());
        }

        assertTrue(running.getFirst().awaitLeader(Await.TIMEOUT).term() > 8);
      } finally {
        running.forEach(Election::close);
      }
    }
  }

  private static void store(Path directory, String id, List<Member> members) throws IOException {
    Configuration confirmed =
        Configurations.bootstrap(members)
            .withId(new ConfigurationId(8, 6))
            .mapMembers(member -> member.withIdentity(100 + member.id().charAt(0)));
    VoteRecord record =
        new VoteRecord(
            new VoteRecord.Ballot(8, Optional.empty()),
            confirmed,
            150_000_000,
            1_798_043_950_848L + id.charAt(0),
            100 + id.charAt(0));
    try (FileVoteStore store = FileVoteStore.open(directory, "default", id)) {
      store.save(record);
    }
  }
}
