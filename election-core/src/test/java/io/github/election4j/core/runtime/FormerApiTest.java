/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionRecovery;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.store.FileVoteStore;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Compatibility with programs written for preview release 1")
@SuppressWarnings("deprecation")
class FormerApiTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final List<Member> MEMBERS =
      List.of(Member.of("a", "a"), Member.of("b", "b"), Member.of("c", "c"));
  private static final Collection<Member> ALONE = List.of(Member.of("a", "a"));

  /** Judges no address, and tells of no speaker. */
  private record FormerTransport(InMemoryNetwork network) implements TransportProvider {

    @Override
    public String name() {
      return "former";
    }

    @Override
    public Transport open(TransportContext context) throws IOException {
      Transport opened = network.transport().open(context);
      return new Transport() {
        @Override
        public void serve(RequestHandler handler) {
          opened.serve(
              (request, origin) ->
                  handler.handle(request, new Origin(origin.address(), true, false)));
        }

        @Override
        public Reply call(Member peer, Request request, Duration timeout)
            throws IOException, InterruptedException {
          return opened.call(peer, request, timeout);
        }

        @Override
        public void close() {
          opened.close();
        }
      };
    }
  }

  /** How a member is changed before it starts. */
  private interface Change {
    ElectionBuilder of(ElectionBuilder builder, String id) throws IOException;
  }

  private static Leader elect(InMemoryNetwork network, Change change) throws Exception {
    List<Election> running = new ArrayList<>();
    try {
      for (Member member : MEMBERS) {
        ElectionBuilder builder = Election.builder(member.id()).settings(Clusters.QUICK);
        builder.members(MEMBERS).transport(network.transport()).rehearse(false);
        running.add(change.of(builder, member.id()).start());
      }
      return running.getFirst().awaitLeader(PATIENCE);
    } finally {
      running.forEach(Election::close);
    }
  }

  @Test
  @DisplayName(
      "Members elect a leader over a custom transport written for preview release 1, which does"
          + " not identify the sender of a request")
  void transport() throws Exception {
    try (InMemoryNetwork network = new InMemoryNetwork()) {
      TransportProvider former = new FormerTransport(network);
      Leader leader = elect(network, (builder, id) -> builder.transport(former).volatileVotes());
      assertTrue(MEMBERS.contains(Member.of(leader.id(), leader.address())));
    }
  }

  @Test
  @DisplayName(
      "Members elect a leader from vote records written by preview release 1, which derived"
          + " incarnation numbers from a clock")
  void storedStarts(@TempDir Path directory) throws Exception {
    try (InMemoryNetwork network = new InMemoryNetwork()) {
      Leader leader =
          elect(
              network,
              (builder, id) -> {
                store(directory.resolve(id), id, MEMBERS);
                return builder.stateDirectory(directory.resolve(id));
              });
      assertTrue(leader.term() > 8);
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

  @Test
  @DisplayName(
      "The methods of preview release 1 still work under their old names after being renamed")
  void names(@TempDir Path directory) throws Exception {
    try (InMemoryNetwork network = new InMemoryNetwork();
        Election election =
            Election.builder("a")
                .members(ALONE)
                .settings(Clusters.QUICK)
                .transport(network.transport())
                .stateDirectory(directory)
                .start()) {
      CompletableFuture<Long> term = new CompletableFuture<>();
      election.once(leadership -> term.complete(leadership.term()));
      assertEquals(term.get(20, TimeUnit.SECONDS), election.status().term());
      election.follow(() -> ALONE, Duration.ofHours(1)).close();
      assertThrows(NullPointerException.class, () -> election.follow(null, Duration.ofHours(1)));
      assertEquals(ALONE, election.updateMembers(ALONE, PATIENCE));
      ElectionStatus status = election.status();
      assertTrue(status.tenure().active());
      assertEquals("a", status.cluster().self());
      assertEquals(
          status.cluster(),
          new ElectionStatus(status.role(), 1, status.leader(), status.tenure(), status.cluster())
              .cluster());
    }
    ElectionRecovery.Recovered recovered =
        ElectionRecovery.replaceMembers(directory, ALONE, Duration.ZERO);
    assertEquals("a", recovered.memberId());
  }
}
