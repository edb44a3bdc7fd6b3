/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.PeerStatus.Kind;
import io.github.election4j.PeerStatus.RoundTrip;
import io.github.election4j.PeerStatus.Trouble;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.spi.ForeignPeerException;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerReport;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Per-peer statistics")
class PeerStatsTest {

  private static final long DISK = 77;
  private static final ConfigurationMember MEMBER =
      new ConfigurationMember("b", "host:1", 1, true, DISK);

  private static final long MAX_GAP = 100;

  private final PeerStats stats = new PeerStats("b");

  @Test
  @DisplayName(
      "A failed call to a peer is classified by the type of its exception, even if that exception"
          + " is a nested cause")
  void failures() {
    assertEquals(Kind.REFUSED, failed(new ConnectException("Connection refused")));
    assertEquals(Kind.TIMED_OUT, failed(new ConnectException("Connection timed out")));
    assertEquals(Kind.TIMED_OUT, failed(new SocketTimeoutException("no reply came in time")));
    assertEquals(Kind.NO_ROUTE, failed(new NoRouteToHostException("No route to host")));
    assertEquals(Kind.UNKNOWN_NAME, failed(new UnknownHostException("nowhere")));
    assertEquals(Kind.OTHER_GROUP, failed(new ForeignPeerException("group is 'x'", true)));
    assertEquals(Kind.OTHER_MEMBER, failed(new ForeignPeerException("member 'x'", false)));
    assertEquals(Kind.OTHER, failed(new IOException("it refuses")));
  }

  private Kind failed(IOException reason) {
    stats.onCallFailed(new IOException(reason.getMessage(), reason), 0, MAX_GAP);
    return kind().orElseThrow();
  }

  @Test
  @DisplayName("The problem recorded for a peer is cleared by the peer's next reply")
  void answered() {
    stats.onCallFailed(new ConnectException("Connection refused"), 5, MAX_GAP);
    assertEquals(Optional.of(Kind.REFUSED), kind());
    stats.onReply(reply(Verdict.GRANTED, DISK), 10, 20);
    assertEquals(Optional.empty(), kind());
  }

  @Test
  @DisplayName(
      "A problem is recorded for a peer both when the peer refuses this member's request and when"
          + " this member refuses the peer's request")
  void verdicts() {
    stats.onReply(reply(Verdict.LEADER_ALIVE, DISK), 10, 20);
    assertEquals(Optional.empty(), kind());
    stats.onReply(reply(Verdict.FOUNDERS_DIFFER, DISK), 10, 20);
    assertEquals(Optional.of(Kind.FOUNDERS_DIFFER), kind());
    stats.onReply(reply(Verdict.NOT_A_MEMBER, DISK), 10, 20);
    assertEquals(Optional.of(Kind.NOT_A_MEMBER), kind());
    stats.onReply(reply(Verdict.GRANTED, DISK + 1), 10, 20);
    assertEquals(Optional.of(Kind.OTHER_DISK), kind());
    stats.onReply(reply(Verdict.GRANTED, DISK), 10, 20);
    stats.onRequest(new Sender("b", 1, DISK), "host:2", Verdict.STALE_INCARNATION, 30);
    assertEquals(Optional.empty(), kind());
    stats.onRequest(new Sender("b", 1, DISK), "host:2", Verdict.FOUNDERS_DIFFER, 30);
    assertEquals(Optional.of(Kind.FOUNDERS_DIFFER), kind());
    stats.onReply(reply(Verdict.GRANTED, DISK), 40, 50);
    assertEquals(Optional.empty(), kind());
  }

  private Optional<Kind> kind() {
    return PeerTroubles.of(new AdvisedCommands("default"), Member.of("a", "place-1"), MEMBER, stats)
        .map(Trouble::kind);
  }

  private static PeerReply reply(Verdict verdict, long disk) {
    return new PeerReply.PreVoteReply(
        new ReplyHeader(new Sender("b", 1, disk), 1, 1, verdict, Hints.NONE));
  }

  private void callInVain(long nowNanos) {
    stats.onCallFailed(new ConnectException("Connection refused"), nowNanos, MAX_GAP);
  }

  @Test
  @DisplayName(
      "A peer's unresponsive period is measured from the first call in a series of failed calls")
  void silent() {
    callInVain(5);
    callInVain(70);
    callInVain(140);
    assertEquals(135, stats.failingForNanos());
  }

  @Test
  @DisplayName(
      "A peer's unresponsive period does not include time during which the peer was not called")
  void notAsked() {
    callInVain(5);
    callInVain(5 + MAX_GAP);
    assertEquals(0, stats.failingForNanos());
    callInVain(5 + 2 * MAX_GAP - 1);
    // A follower that has campaigned in vain asks no more, however late this is looked at.
    assertEquals(MAX_GAP - 1, stats.failingForNanos());
  }

  @Test
  @DisplayName(
      "While calls to a peer fail, a request from the peer shows that it is alive only if the"
          + " request arrived after the failures began")
  void calls() {
    callInVain(5);
    stats.onRequest(new Sender("b", 1, DISK), "host:2", Verdict.GRANTED, 30);
    callInVain(100);
    assertEquals(Optional.empty(), stats.originWhileFailing());
    stats.onRequest(new Sender("b", 1, DISK), "host:2", Verdict.GRANTED, 90);
    assertEquals(Optional.of("host:2"), stats.originWhileFailing());
  }

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final RoundTrips trips = new RoundTrips();

  private static Optional<RoundTrip> nanos(long latest, long smoothed, long worst) {
    return Optional.of(
        new RoundTrip(
            Duration.ofNanos(latest), Duration.ofNanos(smoothed), Duration.ofNanos(worst)));
  }

  @Test
  @DisplayName("A peer's round-trip times are unknown before its first reply")
  void none() {
    assertEquals(Optional.empty(), trips.snapshot(0));
  }

  @Test
  @DisplayName(
      "A peer's round-trip time is a moving average in which each new sample has a weight of one"
          + " eighth")
  void smoothed() {
    trips.record(800, SECOND);
    assertEquals(nanos(800, 800, 800), trips.snapshot(SECOND));
    trips.record(1_600, 2 * SECOND);
    assertEquals(nanos(1_600, 900, 1_600), trips.snapshot(2 * SECOND));
    trips.record(100, 3 * SECOND);
    assertEquals(nanos(100, 800, 1_600), trips.snapshot(3 * SECOND));
  }

  @Test
  @DisplayName("A peer's worst round-trip time is remembered for a minute")
  void worst() {
    for (long start : new long[] {-200 * SECOND, -30 * SECOND, 0, 5 * SECOND}) {
      RoundTrips fresh = new RoundTrips();
      fresh.record(900, start);
      fresh.record(300, start + 30 * SECOND);
      assertEquals(nanos(300, 825, 900), fresh.snapshot(start + 60 * SECOND));
      assertEquals(nanos(300, 825, 300), fresh.snapshot(start + 71 * SECOND));
      fresh.record(100, start + 80 * SECOND);
      assertEquals(300, fresh.snapshot(start + 80 * SECOND).orElseThrow().worst().toNanos());
      assertEquals(Duration.ZERO, fresh.snapshot(start + 200 * SECOND).orElseThrow().worst());
    }
  }

  @Test
  @DisplayName(
      "The problem description for an unknown host contains 'unknown host' only once, even if the"
          + " exception message contains the same words")
  void unknownHost() {
    UnknownHostException ofJdk = new UnknownHostException("host: Name or service not known");
    UnknownHostException wrapped = new UnknownHostException("unknown host host");
    wrapped.initCause(ofJdk);
    for (IOException failure : List.of(ofJdk, wrapped)) {
      stats.onCallFailed(failure, 5, MAX_GAP);
      assertEquals(
          "unknown host host",
          PeerTroubles.of(new AdvisedCommands("default"), Member.of("a", "place-1"), MEMBER, stats)
              .orElseThrow()
              .detail());
    }
  }

  @Test
  @DisplayName("The deepest known cause of a failure to connect decides, in the words of sockets")
  void wrappedByHttpClient() {
    assertEquals("no route to host", reasonOf(wrap(new NoRouteToHostException())));
    assertEquals("connection refused", reasonOf(wrap(new ClosedChannelException())));
    assertEquals(
        "network is unreachable", reasonOf(wrap(new SocketException("Network is unreachable"))));
    assertEquals(
        Kind.TIMED_OUT,
        failed(
            (IOException)
                new SocketTimeoutException().initCause(new SocketException("Socket closed"))));
    assertEquals(Kind.UNKNOWN_NAME, failed(wrap(new UnresolvedAddressException())));
  }

  private static IOException wrap(Exception cause) {
    return (IOException) new ConnectException(cause.getMessage()).initCause(cause);
  }

  @Test
  @DisplayName(
      "The advice on a peer's wrong state directory fits into a peer report with long names")
  void adviceFits() {
    String host = "election-2.election.billing.svc";
    ConfigurationMember witness = new ConfigurationMember(host, host + ":7400", 0, true, 5);
    stats.onRequest(new Sender(host, 1, 6), "there", Verdict.WRONG_IDENTITY, 0);

    String detail =
        PeerTroubles.of(
                new AdvisedCommands("billing-nightly-invoice-export"),
                Member.of("a", "place-1"),
                witness,
                stats)
            .orElseThrow()
            .detail();

    assertTrue(detail.contains(" --priority 0 --group billing-nightly-invoice-export "), detail);
    assertTrue(detail.length() <= PeerReport.MAX_TROUBLE_BYTES, detail);
  }

  @Test
  @DisplayName(
      "A witness that its peer does not know advises to add it with its priority and group")
  void adviceToAdd() {
    stats.onReply(reply(Verdict.NOT_A_MEMBER, DISK), 10, 20);
    Member self = Member.of("w", "h:1").withPriority(0);

    String detail =
        PeerTroubles.of(new AdvisedCommands("orders"), self, MEMBER, stats).orElseThrow().detail();

    assertTrue(detail.contains("members add w=h:1 --priority 0 --group orders "), detail);
  }

  private static String reasonOf(IOException failure) {
    return PeerTroubles.silenceOf(Member.of("b", "place-2"), failure).reason();
  }
}
