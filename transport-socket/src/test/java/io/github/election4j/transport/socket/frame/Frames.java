/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.frame;

import io.github.election4j.transport.socket.io.Clock;
import io.github.election4j.transport.socket.limit.Quota;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Reads frames as somebody does who has nothing else to do. */
public final class Frames {

  /** The correlation id of a first hello that expects no particular member. */
  public static final long SHARES = 1;

  private Frames() {}

  /** Takes frames whose bodies are as long as this at most. */
  public static FrameReader reader(int maxBodyBytes) {
    Quota bytes = Quota.ofBytes(TransportOptions.DEFAULTS.limits());
    FrameReader reader = new FrameReader(bytes.newShare(), Clock.SYSTEM);
    reader.setMaxBodyBytes(maxBodyBytes);
    return reader;
  }

  /** Does what a member does to whom it lets in: takes the greeting, and greets. */
  public static void greetBack(Socket connected, String memberId) throws IOException {
    long asked = read(connected.getInputStream(), Hello.MAX_BYTES).correlation();
    Frame hello = new Hello("test", memberId, 1).toFrame(CorrelationId.ofAnswerTo(asked));
    connected.getOutputStream().write(hello.toBytes());
  }

  /** Reads one frame, byte by byte, and nothing that comes after it. */
  public static Frame read(InputStream in, int maxBodyBytes) throws IOException {
    FrameReader reader = reader(maxBodyBytes);
    Optional<Frame> frame = Optional.empty();
    while (frame.isEmpty()) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("connection closed by the peer");
      }
      frame = reader.next(ByteBuffer.wrap(new byte[] {(byte) next}));
    }
    return frame.get();
  }
}
