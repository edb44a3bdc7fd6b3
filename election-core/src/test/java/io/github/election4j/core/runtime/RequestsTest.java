/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionCounters.Refusal;
import io.github.election4j.ElectionSettings.AllowAdmin;
import io.github.election4j.internal.report.StatusFlag;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.Speaker;
import io.github.election4j.testkit.Await;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.ControlReply.OrderReply;
import io.github.election4j.wire.ControlReply.Outcome;
import io.github.election4j.wire.ControlReply.PeersReply;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.ControlRequest;
import io.github.election4j.wire.ControlRequest.PeersRequest;
import io.github.election4j.wire.ControlRequest.ResetRequest;
import io.github.election4j.wire.ControlRequest.ResignRequest;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import io.github.election4j.wire.ControlRequest.TransferRequest;
import io.github.election4j.wire.ControlRequest.UpdateMembersRequest;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.MemberRole;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerReport;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Requests that a member receives over its transport")
class RequestsTest {

  private static final Origin HERE = new Origin("127.0.0.1:50000", true, new Speaker.Anonymous());
  private static final Origin FAR = far(new Speaker.Anonymous());
  private static final Origin MEMBER = far(new Speaker.Proved(Set.of("b"), false));
  private static final Origin PROVED = far(new Speaker.Proved(Set.of(), true));

  private static final List<ControlRequest> ORDERS =
      List.of(
          new ResignRequest(),
          new TransferRequest("b"),
          new ResetRequest(),
          new UpdateMembersRequest(List.of(), ConfigurationId.NONE, 1_000_000));

  private static Origin far(Speaker speaker) {
    return new Origin("192.0.2.1:50000", false, speaker);
  }

  private final HangingTransport transport = new HangingTransport();

  private ElectionBuilder member(String... ids) {
    ElectionBuilder builder =
        Clusters.builder("a", Clusters.QUICK).transport(transport).volatileVotes();
    List.of(ids).forEach(id -> builder.member(id, id));
    return builder;
  }

  private Election leading() {
    Election election = member("a").start();
    Await.until("it leads", election::isLeader);
    // It acts already while its configuration is still written under its term, and confirmed.
    Await.until(
        "its configuration is of its term",
        () ->
            election.status().configurationId().term() == election.status().term()
                && election.status().configurationId().version() > 1);
    return election;
  }

  private OrderReply order(ControlRequest request, Origin origin) throws Exception {
    return assertInstanceOf(OrderReply.class, transport.handler().handle(request, origin));
  }

  private StatusReply status(Origin origin) throws Exception {
    return assertInstanceOf(
        StatusReply.class, transport.handler().handle(new StatusRequest(), origin));
  }

  @Test
  @DisplayName("A member answers a status request from any caller")
  void tellsStatus() throws Exception {
    try (Election election = leading()) {
      StatusReply reply = status(FAR);
      assertEquals("a", reply.sender().id());
      assertEquals(MemberRole.LEADER, reply.role());
      assertEquals(election.status().term(), reply.term());
      assertEquals(Optional.of("a"), reply.leader());
      assertTrue(reply.active());
      assertTrue(reply.leaseRemainingNanos() > 0);
      assertTrue(reply.configuration().isVoter("a"));
    }
  }

  @Test
  @DisplayName(
      "A status reply omits the members' disk identities, and includes addresses only for local"
          + " callers and authenticated operators")
  void keepsToItself() throws Exception {
    try (Election election = leading()) {
      assertTrue(election.isLeader());
      for (Origin origin : List.of(HERE, FAR, MEMBER, PROVED)) {
        StatusReply reply = status(origin);
        assertEquals(StatusFlag.ELIGIBLE.bitIf(true), reply.sender().incarnation());
        assertEquals(0, reply.sender().identity());
        ConfigurationMember self = reply.configuration().member("a").orElseThrow();
        assertEquals(0, self.identity());
        assertEquals(origin.equals(HERE) || origin.equals(PROVED) ? "a" : "", self.address());
      }
    }
  }

  @Test
  @DisplayName(
      "A member sends its peer report, which contains addresses, only to callers that are allowed"
          + " to send admin commands")
  void tellsOfPeers() throws Exception {
    try (Election alone = member("a", "b").start()) {
      PeersReply reply =
          assertInstanceOf(PeersReply.class, transport.handler().handle(new PeersRequest(), HERE));
      assertEquals(List.of("b"), reply.peers().stream().map(PeerReport::id).toList());
      assertEquals(alone.status().memberId(), reply.memberId());
      for (Origin origin : List.of(FAR, MEMBER, PROVED)) {
        assertEquals(Outcome.NOT_ALLOWED, order(new PeersRequest(), origin).outcome());
      }
    }
  }

  @Test
  @DisplayName("By default, a member accepts admin commands only from its own machine")
  void loopbackOnly() throws Exception {
    try (Election election = leading()) {
      for (ControlRequest order : ORDERS) {
        for (Origin origin : List.of(FAR, MEMBER, PROVED)) {
          OrderReply reply = order(order, origin);
          assertEquals(Outcome.NOT_ALLOWED, reply.outcome());
          assertTrue(reply.detail().contains("its own machine"), reply::detail);
          assertTrue(reply.detail().contains(origin.address()), reply::detail);
        }
      }
      assertTrue(election.isLeader());
      assertEquals(Outcome.DONE, order(new ResetRequest(), HERE).outcome());
    }
  }

  @Test
  @DisplayName(
      "A member accepts admin commands only from authenticated operators with AllowAdmin.TLS, and"
          + " from nobody with AllowAdmin.NONE")
  void otherChoices() throws Exception {
    for (AllowAdmin chosen : List.of(AllowAdmin.TLS, AllowAdmin.NONE)) {
      try (Election election = member("a").allowAdmin(chosen).start()) {
        Await.until("it leads", election::isLeader);
        for (Origin origin : List.of(HERE, FAR, MEMBER, PROVED)) {
          boolean allowed = chosen == AllowAdmin.TLS && origin.equals(PROVED);
          Outcome expected = allowed ? Outcome.DONE : Outcome.NOT_ALLOWED;
          assertEquals(expected, order(new ResetRequest(), origin).outcome());
        }
      }
    }
  }

  @Test
  @DisplayName(
      "A member accepts an Envelope only if the caller matches the Envelope's sender and presents"
          + " that sender's identity")
  void envelopes() {
    try (Election election = leading()) {
      String self = election.status().memberId();
      Origin named = far(new Speaker.Greeted(self));
      BiFunction<Long, Origin, CompletableFuture<Envelope>> probe =
          (identity, origin) ->
              transport
                  .handler()
                  .exchange(
                      new Envelope(self, 7, ByteBuffer.allocate(50).putLong(identity).array()),
                      origin);
      long genuine = ConfigurationMember.VOLATILE_IDENTITY;

      assertEquals(self, probe.apply(genuine, named).join().sender());
      assertThrows(CompletionException.class, probe.apply(0L, named)::join);
      for (Origin origin : List.of(HERE, FAR, MEMBER, PROVED)) {
        assertThrows(CompletionException.class, probe.apply(genuine, origin)::join);
      }
    }
  }

  @Test
  @DisplayName(
      "A leader that receives a resign request resigns, and replies once the next leader is known")
  void resigns() throws Exception {
    try (Election election = leading()) {
      long term = election.status().term();
      OrderReply reply = order(new ResignRequest(), HERE);
      assertEquals(Outcome.DONE, reply.outcome(), reply::detail);
      assertEquals(Optional.of("a"), reply.leader());
      assertTrue(election.status().term() > term);
    }
  }

  @Test
  @DisplayName(
      "A leader refuses a request to transfer the leadership to an unknown member, states the"
          + " reason, and keeps leading")
  void transferToStranger() throws Exception {
    try (Election election = leading()) {
      OrderReply reply = order(new TransferRequest("nobody"), HERE);
      assertEquals(Outcome.INVALID, reply.outcome());
      assertTrue(reply.detail().contains("'nobody'"), reply::detail);
      assertTrue(election.isLeader());
    }
  }

  @Test
  @DisplayName(
      "A leader carries out a request to update the members, and the reply lists the resulting"
          + " members")
  void updatesMembers() throws Exception {
    try (Election election = leading()) {
      OrderReply reply =
          order(
              new UpdateMembersRequest(
                  List.of(
                      new ConfigurationMember("a", "a", 1, true, 0),
                      new ConfigurationMember("watcher", "w", 1, false, 0)),
                  ConfigurationId.NONE,
                  Duration.ofSeconds(20).toNanos()),
              HERE);
      assertEquals(Outcome.DONE, reply.outcome(), reply::detail);
      assertTrue(reply.detail().contains("watcher"), reply::detail);
      assertEquals(2, election.status().members().size());
    }
  }

  @Test
  @DisplayName(
      "A leader refuses a request to update the members that is based on an outdated configuration")
  void outdatedChange() throws Exception {
    try (Election election = leading()) {
      List<ConfigurationMember> alone = List.of(new ConfigurationMember("a", "a", 1, true, 0));
      List<ConfigurationMember> two =
          List.of(alone.get(0), new ConfigurationMember("watcher", "w", 1, false, 0));
      long patience = Duration.ofSeconds(20).toNanos();
      ConfigurationId seen = status(HERE).configuration().id();
      assertEquals(
          Outcome.DONE, order(new UpdateMembersRequest(two, seen, patience), HERE).outcome());

      OrderReply reply = order(new UpdateMembersRequest(alone, seen, patience), HERE);
      assertEquals(Outcome.OUTDATED, reply.outcome(), reply::detail);
      assertTrue(
          reply.detail().contains("based on the outdated configuration " + seen), reply::detail);
      assertTrue(reply.detail().contains("in force here: a, watcher (observer)"), reply::detail);
      assertEquals(2, election.status().members().size());
    }
  }

  @Test
  @DisplayName("A member that is not the leader replies NOT_LEADER to resign and transfer requests")
  void notLeading() throws Exception {
    try (Election election = member("a", "b", "c").start()) {
      for (ControlRequest order : List.of(new ResignRequest(), new TransferRequest("b"))) {
        OrderReply reply = order(order, HERE);
        assertEquals(Outcome.NOT_LEADER, reply.outcome());
        assertEquals(Optional.empty(), reply.leader());
        assertTrue(reply.detail().contains("'a' does not lead"), reply::detail);
      }
      assertTrue(election.leader().isEmpty());
    }
  }

  @Test
  @DisplayName(
      "A running member answers a peer's request, but a failed or closed member refuses the"
          + " request")
  void answersPeers() throws Exception {
    TestStore store = new TestStore();
    Election election =
        Clusters.builder("a", Clusters.QUICK)
            .transport(transport)
            .voteStore(store)
            .member("a", "a")
            .minimumFounders(1)
            .start();
    Await.until("it leads", election::isLeader);
    PreVoteRequest request = preVoteOf("b", status(HERE).configuration());
    assertInstanceOf(PeerReply.class, transport.handler().handle(request, MEMBER));
    store.fail();
    assertThrows(IllegalStateException.class, () -> election.resign(Duration.ofSeconds(20)));
    assertEquals(MemberRole.FAILED, status(FAR).role());
    assertRefused(request, MEMBER, "has stopped");
    election.close();
    assertRefused(request, MEMBER, "has stopped");
    assertRefused(new ResignRequest(), HERE, "has failed");
  }

  @Test
  @DisplayName(
      "A member refuses a request that claims to come from a peer if the transport identifies a"
          + " different caller")
  void whoSpeaks() throws Exception {
    try (Election election = leading()) {
      PreVoteRequest request = preVoteOf("b", status(HERE).configuration());
      Speaker another = new Speaker.Greeted("c");
      Speaker provedAnother = new Speaker.Proved(Set.of("c"), true);
      for (Origin origin : List.of(HERE, FAR, PROVED, far(another), far(provedAnother))) {
        assertRefused(request, origin, "a request in the name of member 'b'");
        assertTrue(refusalOf(request, origin).contains(origin.address()));
      }
      assertInstanceOf(
          PeerReply.class, transport.handler().handle(request, far(new Speaker.Greeted("b"))));
      assertInstanceOf(PeerReply.class, transport.handler().handle(request, MEMBER));
      assertTrue(election.isLeader());
    }
  }

  @Test
  @DisplayName("A member counts the peer requests that it refuses, by reason")
  void countsRefusals() throws Exception {
    try (Election election = leading()) {
      PreVoteRequest request = preVoteOf("b", status(HERE).configuration());
      assertRefused(request, FAR, "a request in the name of member 'b'");
      transport.handler().handle(request, far(new Speaker.Greeted("b")));
      transport.handler().handle(request, MEMBER);
      transport
          .handler()
          .handle(preVoteOf("a", status(HERE).configuration()), far(new Speaker.Greeted("a")));

      Await.until(
          "the answers are noted",
          () ->
              election
                  .status()
                  .counters()
                  .messages()
                  .refusedRequests()
                  .equals(Map.of(Refusal.OTHER_SPEAKER, 1L, Refusal.NO_MEMBER, 3L)),
          election::status);
    }
  }

  private static PreVoteRequest preVoteOf(String id, Configuration configuration) {
    return new PreVoteRequest(new RequestHeader(new Sender(id, 1, 2), 0, 1), 1, configuration);
  }

  private String refusalOf(Request request, Origin origin) {
    CompletableFuture<String> refusal = new CompletableFuture<>();
    transport
        .handler()
        .receive(
            request,
            origin,
            new RequestHandler.Answer() {
              @Override
              public void reply(Reply reply) {
                refusal.completeExceptionally(new AssertionError(reply));
              }

              @Override
              public void refuse(String reason) {
                refusal.complete(reason);
              }
            });
    return refusal.orTimeout(20, TimeUnit.SECONDS).join();
  }

  private void assertRefused(Request request, Origin origin, String why) {
    RequestRefusedException refused =
        assertThrows(
            RequestRefusedException.class, () -> transport.handler().handle(request, origin));
    assertTrue(refused.getMessage().contains(why), refused::getMessage);
  }
}
