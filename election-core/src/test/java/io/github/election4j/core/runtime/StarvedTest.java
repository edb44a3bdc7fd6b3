/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.core.platform.Deadline;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.Speaker;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("A process whose virtual threads have no free carrier thread")
@Tag("real-time")
@Isolated("a lease must outlast what takes the carriers alone")
class StarvedTest {

  @Test
  @DisplayName(
      "A leader keeps its lease while no carrier thread is free for virtual threads, because"
          + " platform threads renew the lease")
  void leadsOn() throws Exception {
    Process process = startWithOneCarrier(StarvedProcess.class);
    try (BufferedReader output = process.inputReader()) {
      List<String> lines =
          output
              .lines()
              .filter(line -> line.startsWith("held") || line.startsWith("loss"))
              .toList();
      assertEquals(List.of("held true, in one term true"), lines);
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  @DisplayName(
      "A lookup that cannot begin is blamed on the busy virtual threads, and not on the name"
          + " service")
  void lookup() throws Exception {
    Process process = startWithOneCarrier(StarvedReplica.class);
    try (BufferedReader output = process.inputReader()) {
      String warning =
          output.lines().filter(line -> line.contains("lookup of")).findFirst().orElseThrow();
      assertTrue(warning.matches(".*virtual threads.*platform-threads.*"), warning);
      assertFalse(warning.contains("name service"), warning);
    } finally {
      process.destroyForcibly();
    }
  }

  private static Process startWithOneCarrier(Class<?> main) throws IOException {
    return OtherJvm.start(
        main,
        List.of(
            "-Djdk.virtualThreadScheduler.parallelism=1",
            "-Djdk.virtualThreadScheduler.maxPoolSize=1"));
  }

  /** A sole replica whose task takes the only carrier. */
  static final class StarvedReplica {
    private StarvedReplica() {}

    public static void main(String[] arguments) throws InterruptedException {
      Election election =
          Election.builder()
              .replicas("one")
              .replicaAddress("one")
              .minimumFounders(1)
              .transport(new DirectBytes())
              .start();
      election.whileLeader(leadership -> StarvedProcess.Pin.touch());
      election.awaitStop();
    }
  }

  /**
   * Three members in a process whose only carrier of virtual threads is taken from them, as a
   * program does that computes on a virtual thread, or reads a file there. Prints what became of
   * the leader.
   */
  static final class StarvedProcess {

    private static final Duration STARVED = Duration.ofSeconds(5);

    /** A lease that a busy machine does not end, and several of which pass meanwhile. */
    private static final ElectionSettings SETTINGS = Clusters.settings(100, 1_500, 2_500, 200);

    private static final CountDownLatch BEGUN = new CountDownLatch(1);
    private static final CountDownLatch END = new CountDownLatch(1);

    private StarvedProcess() {}

    /** Whoever initializes this class keeps its carrier for as long as that takes. */
    private static final class Pin {

      static {
        BEGUN.countDown();
        try {
          END.await();
        } catch (InterruptedException interrupted) {
          Thread.currentThread().interrupt();
        }
      }

      static void touch() {}
    }

    /** A transport that needs no thread: the caller's own does what the other member is asked. */
    private static final class Direct implements TransportProvider {

      private final Map<String, RequestHandler> handlers = new ConcurrentHashMap<>();

      @Override
      public String name() {
        return "direct";
      }

      @Override
      public Optional<String> addressFault(String address) {
        return Optional.empty();
      }

      @Override
      public Transport open(TransportContext context) {
        return new Transport() {
          @Override
          public CompletableFuture<Envelope> exchange(
              Member member, Envelope request, Duration timeout) {
            return RequestsOnly.refusal();
          }

          @Override
          public void serve(RequestHandler handler) {
            handlers.put(context.self().id(), handler);
          }

          @Override
          public Reply call(Member member, Request request, Duration timeout) throws IOException {
            RequestHandler handler = handlers.get(member.id());
            if (handler == null) {
              throw new IOException("nobody is there");
            }
            try {
              String id = context.self().id();
              return handler.handle(request, new Origin(id, true, new Speaker.Greeted(id)));
            } catch (RequestRefusedException refused) {
              throw new IOException(refused);
            }
          }

          @Override
          public void close() {
            handlers.remove(context.self().id());
          }
        };
      }
    }

    public static void main(String[] arguments) {
      Direct network = new Direct();
      List<Election> members = new ArrayList<>();
      for (String id : List.of("a", "b", "c")) {
        members.add(
            Clusters.builder(id, SETTINGS)
                .transport(network)
                .volatileVotes()
                .member("a", "a")
                .member("b", "b")
                .member("c", "c")
                .start());
      }
      Await.until("one leads", () -> members.stream().anyMatch(Election::isLeader));
      Election leader = members.stream().filter(Election::isLeader).findFirst().orElseThrow();
      Thread.startVirtualThread(Pin::touch);
      Await.until("there is no carrier left", () -> BEGUN.getCount() == 0);
      long term = leader.status().term();
      Deadline deadline = Deadline.after(SystemPlatform.INSTANCE, STARVED);
      boolean held = true;
      while (deadline.remainingNanos() > 0) {
        held &= leader.isLeader();
        LockSupport.parkNanos(1_000_000);
      }
      boolean sameTerm = leader.status().term() == term;
      END.countDown();
      System.out.println("held " + held + ", in one term " + sameTerm);
      members.forEach(Election::close);
    }
  }
}
