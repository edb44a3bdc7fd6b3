/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.frame;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.NavigableMap;
import java.util.zip.CRC32;

/**
 * The layout of a frame's correlation id. The upper 16 bits are the number of a stream, which is
 * the conversation of one member on a shared connection. The lower 48 bits are the number of a
 * call, the mark for the end of the stream, or the fields of a hello.
 *
 * <p>A hello keeps those fields here because released members refuse a longer body, and accept any
 * correlation id.
 */
public final class CorrelationId {

  public static final int MAX_STREAM = 0xFFFF;

  private static final int STREAM_SHIFT = 48;

  /** The lower 48 bits. With all of them set, a refusal ends the stream instead of a call. */
  private static final long CALL_MASK = (1L << STREAM_SHIFT) - 1;

  /** Set in a hello whose lower 32 bits are the CRC-32 of the member id that the caller expects. */
  private static final long EXPECTS_MEMBER = 1L << 32;

  /** Added in the answer to such a hello by a member that answers beats with echoes. */
  private static final long ECHOES = 1L << 33;

  /** Added likewise by a member that reads envelopes. Others close the connection on that kind. */
  private static final long ENVELOPES = 1L << 34;

  private CorrelationId() {}

  public static long of(int stream, long call) {
    return (long) stream << STREAM_SHIFT | call;
  }

  public static int stream(long correlation) {
    return (int) (correlation >>> STREAM_SHIFT);
  }

  public static long call(long correlation) {
    return correlation & CALL_MASK;
  }

  static long endOfStream(int stream) {
    return of(stream, CALL_MASK);
  }

  /** A view of the entries that belong to one stream. */
  public static <T> Map<Long, T> ofStream(NavigableMap<Long, T> byCorrelation, int stream) {
    return byCorrelation.subMap(of(stream, 0), true, endOfStream(stream), true);
  }

  public static long ofHello(int stream, String expectedMemberId) {
    CRC32 checksum = new CRC32();
    checksum.update(expectedMemberId.getBytes(StandardCharsets.UTF_8));
    return of(stream, EXPECTS_MEMBER | checksum.getValue());
  }

  /** The id of a hello that expects no particular member, and offers to share the connection. */
  public static long ofOperatorHello(int stream) {
    return of(stream, 1);
  }

  /**
   * Whether a hello is meant for another member. Operators and members of previews 1 and 2 expect
   * nobody. If two ids have the same checksum, the caller still notices the wrong id in the answer.
   */
  public static boolean expectsAnother(long hello, String memberId) {
    return expectsMember(hello) && hello != ofHello(stream(hello), memberId);
  }

  private static boolean expectsMember(long hello) {
    return (hello & EXPECTS_MEMBER) != 0;
  }

  /**
   * The id of the answer to a hello. A calling member that expects no particular member runs
   * preview 1 or 2. Such a caller gets its id back unchanged, and no repetition, because it would
   * count every echo for all calls.
   */
  public static long ofAnswerTo(long hello) {
    return expectsMember(hello) ? hello | ECHOES | ENVELOPES : hello;
  }

  /** Whether the answer to a first hello lets further members use the connection. */
  public static boolean agreesToShare(long answer) {
    return answer != 0;
  }

  /** Whether the answer to a first hello lets requests be repeated on the connection. */
  public static boolean agreesToRepeat(long answer) {
    return (answer & ECHOES) != 0;
  }

  /** Whether the answer to a first hello lets envelopes be sent on the connection. */
  public static boolean agreesToEnvelopes(long answer) {
    return (answer & ENVELOPES) != 0;
  }
}
