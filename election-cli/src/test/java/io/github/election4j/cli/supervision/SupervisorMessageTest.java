/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.supervision.SupervisorMessage.Kind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The messages between a member and the supervisor process")
class SupervisorMessageTest {

  @Test
  @DisplayName("Every kind of SupervisorMessage is unchanged after it is written and read back")
  void written() throws IOException {
    for (Kind kind : Kind.values()) {
      SupervisorMessage message =
          new SupervisorMessage(kind, "orders-17", 7, -4711, "process 12 is root's\nline \u00e9");
      assertEquals(message, read(bytes(message)));
    }
  }

  @Test
  @DisplayName(
      "SupervisorMessage.read() throws an IOException if the message is truncated or of an"
          + " unknown kind")
  void damaged() throws IOException {
    byte[] bytes = bytes(new SupervisorMessage(Kind.RUN, "g", 7, 8, ""));
    for (int length = 0; length < bytes.length; length++) {
      byte[] part = Arrays.copyOf(bytes, length);
      assertThrows(IOException.class, () -> read(part));
    }
    bytes[2] = 'x';
    assertThrows(IOException.class, () -> read(bytes));
  }

  @Test
  @DisplayName(
      "A SupervisorMessage with a very long text field is truncated to less than 5,000 bytes")
  void bounded() throws IOException {
    assertTrue(
        bytes(new SupervisorMessage(Kind.ENDED, "g", 7, 8, "\u00e9".repeat(1_000_000))).length
            < 5_000);
  }

  private static byte[] bytes(SupervisorMessage message) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    message.write(bytes);
    return bytes.toByteArray();
  }

  private static SupervisorMessage read(byte[] bytes) throws IOException {
    return SupervisorMessage.read(new DataInputStream(new ByteArrayInputStream(bytes)));
  }
}
