/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Leadership;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Design, section 6 rule 7: a member gives up being active before it stops listening. */
@DisplayName("A member whose task ignores its interrupt")
class LastActsTest {

  /**
   * Longer than the close timeout. If a stall ends the lease early, the expectation still holds.
   */
  private static final ElectionSettings SHORT_LEASE = Clusters.settings(100, 1_000, 1_250, 1_000);

  private final AtomicLong leaseUntilNanos = new AtomicLong();
  private final AtomicBoolean acting = new AtomicBoolean();
  private final AtomicBoolean goesOn = new AtomicBoolean(true);

  /** Whether the lease was over, or nothing acted any more, when the port was let go. */
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  private final CompletableFuture<RequestHandler> handler = new CompletableFuture<>();

  /** A transport that notes when it stops listening. */
  private final class Watched implements TransportProvider {

    private final TransportProvider provider;

    private Watched(TransportProvider provider) {
      this.provider = provider;
    }

    @Override
    public String name() {
      return "watched";
    }

    @Override
    public Optional<String> addressFault(String address) {
      return provider.addressFault(address);
    }

    @Override
    public Transport open(TransportContext context) throws IOException {
      Transport transport = provider.open(context);
      return new Transport() {
        @Override
        public void serve(RequestHandler serving) {
          handler.complete(serving);
          transport.serve(serving);
        }

        @Override
        public Reply call(Member member, Request request, Duration timeout)
            throws IOException, InterruptedException {
          return transport.call(member, request, timeout);
        }

        @Override
        public CompletableFuture<Envelope> exchange(
            Member member, Envelope request, Duration timeout) {
          return transport.exchange(member, request, timeout);
        }

        @Override
        public void close() {
          noteEnd();
          transport.close();
        }
      };
    }
  }

  private void noteEnd() {
    ended.complete(!acting.get() || System.nanoTime() - leaseUntilNanos.get() >= 0);
  }

  private void act(Leadership leadership) {
    acting.set(true);
    while (goesOn.get()) {
      if (leadership.isValid()) {
        leaseUntilNanos.set(System.nanoTime() + leadership.remaining().toNanos());
      }
      Thread.interrupted();
      LockSupport.parkNanos(100_000);
    }
    acting.set(false);
  }

  private static ElectionBuilder member(
      String id, InMemoryNetwork network, ElectionSettings settings) {
    return Clusters.builder(id, settings)
        .member("a", "a")
        .member("b", "b")
        .member("c", "c")
        .transport(network.transport())
        .volatileVotes()
        .rehearse(false);
  }

  private Election leading(InMemoryNetwork network, ElectionSettings settings) {
    Election election =
        member("a", network, settings)
            .transport(new Watched(network.transport()))
            .taskGrace(Duration.ZERO)
            .closeTimeout(Duration.ofMillis(500))
            .start();
    election.whileLeader(this::act);
    Await.until("it leads, and acts", acting::get);
    return election;
  }

  @Test
  @DisplayName(
      "A closed member whose task ignores the interrupt keeps its transport open until its lease"
          + " has expired")
  void closed() throws Exception {
    ends(
        SHORT_LEASE,
        election -> {
          election.close();
          assertTrue(ended.get(10, TimeUnit.SECONDS), "nobody listened, and the lease went on");
        });
  }

  @Test
  @DisplayName(
      "If the transport fails while a task ignores its interrupt, the member releases the transport"
          + " only after the lease has expired")
  void failed() throws Exception {
    ends(
        SHORT_LEASE,
        election -> {
          handler.join().failed("for the test");
          noteEnd();
          assertTrue(ended.join(), "the transport was let go, and the lease went on");
        });
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "If the transport fails while the state machine is stuck, the member releases the transport"
          + " only after the lease has expired")
  void failedDuringStep() throws Exception {
    // The member must stay the leader, because the steps of a follower publish no view.
    ends(
        Clusters.CALM,
        election -> {
          CompletableFuture<Void> stuck = new CompletableFuture<>();
          CompletableFuture<Void> resumed = new CompletableFuture<>();
          // Only this thread gets stuck, because other tests share the threads of the library.
          Thread stepping = Thread.ofPlatform().daemon().unstarted(() -> causeSteps(stuck));
          // A watcher runs within the step that has published a view.
          Components parts = ((DefaultElection) election).parts();
          parts
              .view()
              .watch(() -> {
                if (Thread.currentThread().equals(stepping) && stuck.complete(null)) {
                  resumed.join();
                }
              });
          stepping.start();
          try {
            stuck.get(30, TimeUnit.SECONDS);
            handler.join().failed("for the test");
            noteEnd();
            assertEquals(
                Role.FAILED, parts.view().current().role(), "a step could still renew the lease");
            assertTrue(ended.join(), "the transport was let go, and the lease went on");
          } finally {
            resumed.complete(null);
          }
          assertTrue(election.status().failure().orElseThrow().contains("for the test"));
        });
  }

  private void causeSteps(CompletableFuture<?> until) {
    Await.until(
        "a step runs on this thread",
        () -> {
          handler.join().acquit("b");
          return until.isDone();
        });
  }

  private interface End {
    void of(Election election) throws Exception;
  }

  private void ends(ElectionSettings settings, End end) throws Exception {
    InMemoryNetwork network = new InMemoryNetwork();
    List<Election> witnesses =
        List.of(
            member("b", network, settings).priority(0).start(),
            member("c", network, settings).priority(0).start());
    Election election = leading(network, settings);
    try {
      end.of(election);
    } finally {
      goesOn.set(false);
      election.close();
      witnesses.forEach(Election::close);
      network.close();
    }
  }
}
