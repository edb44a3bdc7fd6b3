/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.FrameReader;
import io.github.election4j.transport.socket.io.Clock;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Connection quotas")
class QuotaTest {

  private static final Limits FEW =
      TransportOptions.DEFAULTS
          .limits()
          .with(Limit.REQUESTS_OF_CONNECTION, 10)
          .with(Limit.REQUESTS, 16)
          .with(Limit.BYTES_OF_CONNECTION, 80_000)
          .with(Limit.BYTES, 100_000);

  private final Quota bytes = Quota.ofBytes(FEW);
  private final Quota requests = Quota.ofRequests(FEW);

  private static Quota.Share share(Quota quota, PeerKind kind) {
    Quota.Share share = quota.newShare();
    share.setKind(kind);
    return share;
  }

  @Test
  @DisplayName(
      "Concurrent requests are limited per connection, for all unauthenticated clients together,"
          + " and in total")
  void boundsRequestsAtEachLevel() {
    Quota.Share operator = share(requests, PeerKind.OPERATOR);
    assertEquals(Optional.empty(), operator.tryAcquire(1));
    assertEquals(Optional.of(Limit.REQUESTS_OF_CONNECTION), operator.tryAcquire(16));
    Quota.Share unknown = share(requests, PeerKind.UNKNOWN_MEMBER);
    assertEquals(Optional.empty(), unknown.tryAcquire(1));
    assertEquals(Optional.of(Limit.REQUESTS), unknown.tryAcquire(1));
    Quota.Share member = share(requests, PeerKind.MEMBER);
    assertEquals(Optional.empty(), member.tryAcquire(10));
    assertEquals(Optional.of(Limit.REQUESTS_OF_CONNECTION), member.tryAcquire(1));
    operator.release(1);
    assertEquals(Optional.empty(), unknown.tryAcquire(1));
    assertTrue(operator.isEmpty());
  }

  @Test
  @DisplayName(
      "Unauthenticated clients can use at most half of the transport's memory quota, so that the"
          + " other half remains for members")
  void reservesHalfOfTheBytesForMembers() {
    Quota.Share stranger = share(bytes, PeerKind.UNKNOWN_MEMBER);
    assertEquals(Optional.empty(), stranger.tryAcquire(40_000));
    Quota.Share other = share(bytes, PeerKind.UNKNOWN_MEMBER);
    assertEquals(Optional.of(Limit.BYTES), other.tryAcquire(20_000));
    assertEquals(Optional.of(Limit.BYTES_OF_CONNECTION), other.tryAcquire(80_001));
    Quota.Share member = share(bytes, PeerKind.MEMBER);
    assertEquals(Optional.empty(), member.tryAcquire(50_000));
    assertEquals(Optional.of(Limit.BYTES), member.tryAcquire(10_001));
    stranger.setKind(PeerKind.MEMBER);
    assertEquals(Optional.empty(), other.tryAcquire(10_000));
    stranger.release(40_000);
    member.release(50_000);
    other.release(10_000);
    assertEquals(0, bytes.held());
  }

  @Test
  @DisplayName(
      "Each member's connection can use a reserved amount of memory, even if other members have"
          + " exhausted the shared quota")
  void eachMemberHasAReserve() {
    assertEquals(Optional.empty(), share(bytes, PeerKind.MEMBER).tryAcquire(80_000));
    Quota.Share greedy = share(bytes, PeerKind.MEMBER);
    assertEquals(Optional.empty(), greedy.tryAcquire(20_000));
    assertEquals(Optional.of(Limit.BYTES), greedy.tryAcquire(1));
    Quota.Share member = share(bytes, PeerKind.MEMBER);
    assertEquals(Optional.empty(), member.tryAcquire(9_000));
    assertEquals(Optional.of(Limit.BYTES), member.tryAcquire(1));
  }

  @Test
  @DisplayName(
      "A partial frame's buffer counts against the memory quota until the frame is complete or"
          + " dropped")
  void chargesAndReleasesPartialFrames() throws Exception {
    FrameReader reader = new FrameReader(bytes.newShare(), Clock.SYSTEM);
    reader.setMaxBodyBytes(1 << 20);
    byte[] frame = new Frame(Frame.Kind.REQUEST, 1, new byte[1_500]).toBytes();
    assertEquals(Optional.empty(), reader.next(ByteBuffer.wrap(frame, 0, 100)));
    assertTrue(bytes.held() > 100);
    ByteBuffer rest = ByteBuffer.wrap(frame, 100, frame.length - 100);
    assertEquals(1_500, reader.next(rest).orElseThrow().body().length);
    assertEquals(0, bytes.held());
    byte[] larger = new Frame(Frame.Kind.REQUEST, 1, new byte[600_000]).toBytes();
    ProtocolException refused =
        assertThrows(
            ProtocolException.class, () -> reader.next(ByteBuffer.wrap(larger, 0, 550_000)));
    assertEquals(Limit.BYTES_OF_CONNECTION, refused.limit().orElseThrow());
    reader.drop();
    assertEquals(0, bytes.held());
  }
}
