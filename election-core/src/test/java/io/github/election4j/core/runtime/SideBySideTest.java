/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.spi.Turn;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Many groups that share state directories")
class SideBySideTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int GROUPS = 12;
  private static final List<String> ALL = List.of("a", "b", "c");

  /**
   * Any leader may change. With shorter timeouts, so many members would overload a slow machine.
   */
  private static final ElectionSettings SETTINGS = Clusters.settings(50, 500, 700, 500);

  @TempDir private Path directory;

  /** Each group has its own, so that all can use the same addresses. */
  private List<InMemoryNetwork> networks = List.of();

  @BeforeEach
  void connect() {
    networks = Stream.generate(InMemoryNetwork::new).limit(GROUPS).toList();
  }

  @AfterEach
  void disconnect() {
    networks.forEach(InMemoryNetwork::close);
  }

  private ElectionBuilder member(String id, int group, List<String> ids) {
    return Election.builder(id)
        .members(ids.stream().map(each -> Member.of(each, each)).toList())
        .settings(SETTINGS)
        .group("g" + group)
        .transport(networks.get(group).transport())
        .stateDirectory(directory.resolve(id))
        .rehearse(false);
  }

  private List<Election> startAll() {
    return Election.startAll(
        IntStream.range(0, GROUPS)
            .boxed()
            .flatMap(group -> ALL.stream().map(id -> member(id, group, ALL)))
            .toList());
  }

  private static List<Leader> leaders(List<Election> elections) throws Exception {
    List<Leader> leaders = new ArrayList<>();
    for (int group = 0; group < GROUPS; group++) {
      leaders.add(elections.get(3 * group).awaitLeader(PATIENCE));
    }
    return leaders;
  }

  @Test
  @DisplayName(
      "Groups that share a state directory each elect a leader, and continue with higher terms"
          + " after all have restarted")
  void electAndRemember() throws Exception {
    List<Election> elections = startAll();
    List<Leader> first = leaders(elections);
    Election.closeAll(elections);
    elections = startAll();
    List<Leader> second = leaders(elections);
    Election.closeAll(elections);
    for (int group = 0; group < GROUPS; group++) {
      assertTrue(second.get(group).term() > first.get(group).term(), first + ", then " + second);
    }
  }

  @Test
  @DisplayName(
      "If one Election passed to startAll() cannot start, none of the others is left running")
  void allOrNone() throws Exception {
    List<ElectionBuilder> twice = Stream.of(0, 1, 0).map(group -> member("a", group, ALL)).toList();
    ElectionException refused =
        assertThrows(ElectionException.class, () -> Election.startAll(twice));
    assertTrue(refused.getMessage().contains("group 'g0' in this process"), refused::getMessage);
    List<Election> elections = startAll();
    assertEquals(GROUPS, leaders(elections).size());
    Election.closeAll(elections);
  }

  @Test
  @DisplayName(
      "startAll() and closeAll() name the parameter that is or contains null, and neither start nor"
          + " close any member")
  void rejectNull() throws Exception {
    List<ElectionBuilder> builders = Arrays.asList(member("a", 0, List.of("a")), null);
    assertEquals("builders", messageOfNull(() -> Election.startAll(null)));
    assertEquals("builders contains null", messageOfNull(() -> Election.startAll(builders)));
    assertFalse(Files.exists(directory.resolve("a")));
    try (Election open = builders.getFirst().start()) {
      List<Election> elections = Arrays.asList(open, null);
      assertEquals("elections", messageOfNull(() -> Election.closeAll(null)));
      assertEquals("elections contains null", messageOfNull(() -> Election.closeAll(elections)));
      Await.until("the member leads", open::isLeader);
      assertTrue(open.runJobIfLeader("job", leadership -> {}), "a closing member starts no job");
    }
  }

  private static String messageOfNull(Executable call) {
    return assertThrows(NullPointerException.class, call).getMessage();
  }

  @Test
  @DisplayName(
      "startAll() does not create any state directory if the last Election in the list has invalid"
          + " settings")
  void checkedFirst() {
    List<ElectionBuilder> members =
        List.of(member("a", 0, ALL), member("a", 1, ALL).minimumQuorum(4));

    assertThrows(ConfigurationException.class, () -> Election.startAll(members));

    assertFalse(Files.exists(directory.resolve("a")));
  }

  @Test
  @DisplayName(
      "closeAll() closes the Election instances concurrently, so that no Election waits for another"
          + " to close")
  void endTogether() throws Exception {
    CountDownLatch running = new CountDownLatch(GROUPS);
    CyclicBarrier allInterrupted = new CyclicBarrier(GROUPS);
    CountDownLatch ended = new CountDownLatch(GROUPS);
    List<Election> elections =
        Election.startAll(
            IntStream.range(0, GROUPS)
                .mapToObj(group -> member("a", group, List.of("a")))
                .toList());
    for (Election election : elections) {
      election.whileLeader(
          leadership -> {
            running.countDown();
            try {
              new CountDownLatch(1).await();
            } catch (InterruptedException asked) {
              allInterrupted.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
              ended.countDown();
            }
          });
    }
    assertTrue(running.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    Election.closeAll(elections);
    assertTrue(ended.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
  }

  /** Counts the groups that send heartbeats in one turn of the timer. */
  private static final class CountedBeats {

    private final Set<String> beating = new HashSet<>();
    private final AtomicInteger most = new AtomicInteger();
    private final Runnable endOfTurn = this::endTurn;

    private void endTurn() {
      most.accumulateAndGet(beating.size(), Math::max);
      beating.clear();
    }

    TransportProvider over(TransportProvider provider) {
      return new TransportProvider() {
        @Override
        public String name() {
          return "counted";
        }

        @Override
        public Transport open(TransportContext context) throws IOException {
          return new Counted(context.group(), provider.open(context));
        }
      };
    }

    private final class Counted implements NonBlockingTransport {

      private final String group;
      private final Transport transport;

      Counted(String group, Transport transport) {
        this.group = group;
        this.transport = transport;
      }

      @Override
      public void send(Member member, Request request, Duration timeout, ReplyReceiver receiver) {
        boolean onTimer = Thread.currentThread().getName().equals("election-timer");
        if (onTimer && request instanceof Heartbeat) {
          beating.add(group);
          Turn.atEnd(endOfTurn);
        }
        Thread.startVirtualThread(
            () -> {
              try {
                receiver.replied(transport.call(member, request, timeout));
              } catch (IOException | InterruptedException failed) {
                receiver.failed(new IOException(failed));
              }
            });
      }

      @Override
      public void serve(RequestHandler handler) {
        transport.serve(handler);
      }

      @Override
      public void close() {
        transport.close();
      }
    }
  }

  @Test
  @DisplayName(
      "The leaders of many groups in one process send their heartbeats in one batch, so that the"
          + " transport can write them together")
  void beatTogether() {
    CountedBeats beats = new CountedBeats();
    List<Election> elections =
        Election.startAll(
            IntStream.range(0, GROUPS)
                .boxed()
                .flatMap(
                    group ->
                        ALL.stream()
                            .map(
                                id ->
                                    member(id, group, ALL)
                                        .transport(beats.over(networks.get(group).transport()))))
                .toList());
    Await.until("all beat together", () -> beats.most.get() == GROUPS, beats.most::get);
    Election.closeAll(elections);
  }
}
