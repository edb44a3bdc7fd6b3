/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.limit.Quota;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The queue of unwritten frames")
class SendQueueTest {

  private final Quota quota = Quota.ofBytes(TransportOptions.DEFAULTS.limits());
  private final SendQueue queue = new SendQueue(quota.newShare());
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private boolean expired;

  private Frame offer(int bodyBytes, boolean expires) {
    byte[] body = new byte[bodyBytes];
    new SplittableRandom(bodyBytes).nextBytes(body);
    Frame frame = new Frame(Frame.Kind.REQUEST, bodyBytes, body);
    assertTrue(queue.offer(frame, () -> expires && expired));
    return frame;
  }

  private void writeUpTo(int totalBytes) throws IOException {
    queue.writeTo(source -> {
      while (source.hasRemaining() && written.size() < totalBytes) {
        written.write(source.get());
      }
    });
  }

  private void assertDrainsAs(Frame... frames) throws IOException {
    writeUpTo(Integer.MAX_VALUE);
    ByteArrayOutputStream expected = new ByteArrayOutputStream();
    for (Frame frame : frames) {
      expected.writeBytes(frame.toBytes());
    }
    assertArrayEquals(expected.toByteArray(), written.toByteArray());
    assertTrue(queue.isEmpty());
    assertEquals(0, quota.held());
  }

  @Test
  @DisplayName(
      "The send queue drops expired frames at any position, and keeps the order of the other"
          + " frames")
  void dropsExpiredFrames() throws IOException {
    offer(1, true);
    Frame second = offer(2, false);
    offer(3, true);
    Frame fourth = offer(4, false);
    offer(5, true);
    writeUpTo(0);

    expired = true;

    assertDrainsAs(second, fourth);
  }

  @Test
  @DisplayName(
      "The send queue finishes writing a partly written frame that has expired, even if the frame"
          + " spans several chunks")
  void finishesBegunFrame() throws IOException {
    Frame begun = offer(150_000, true);
    offer(2, true);
    Frame last = offer(3, false);
    writeUpTo(1);

    expired = true;

    assertDrainsAs(begun, last);
  }

  @Test
  @DisplayName(
      "Clearing the send queue releases its entire memory quota, even if a frame is partly written")
  void clearReleasesQuota() throws IOException {
    Frame first = offer(1, false);
    offer(2, false);
    offer(3, false);
    writeUpTo(first.size() + 1);

    queue.clear();

    assertEquals(0, quota.held());
  }
}
