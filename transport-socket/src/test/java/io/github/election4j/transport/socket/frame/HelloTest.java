/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.transport.socket.limit.ProtocolException;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The hello frame of the handshake")
class HelloTest {

  private static final Hello HELLO = new Hello("group", "a", 5);

  private static Hello read(byte[] body) throws ProtocolException {
    return Hello.read(new Frame(Frame.Kind.HELLO, 0, body));
  }

  @Test
  @DisplayName("A hello frame is encoded in its fixed byte layout")
  void layoutIsStable() {
    assertEquals(
        "45344a53" + "0001" + "0005" + "67726f7570" + "0001" + "61" + "0000000000000005",
        HexFormat.of().formatHex(HELLO.toFrame(0).body()));
  }

  @Test
  @DisplayName(
      "A hello frame is rejected if it is truncated, has trailing bytes, or contains an invalid"
          + " name or incarnation number")
  void rejectsMalformedBodies() {
    byte[] body = HELLO.toFrame(0).body();
    for (int length = 0; length < body.length; length++) {
      byte[] part = Arrays.copyOf(body, length);
      assertThrows(ProtocolException.class, () -> read(part));
    }
    assertThrows(ProtocolException.class, () -> read(Arrays.copyOf(body, body.length + 1)));
    Hello long129 = new Hello("g".repeat(129), "a", 1);
    assertThrows(ProtocolException.class, () -> Hello.read(long129.toFrame(0)));
    Hello noGroup = new Hello("", "a", 1);
    assertThrows(ProtocolException.class, () -> Hello.read(noGroup.toFrame(0)));
    Hello escape = new Hello("g", "a\u001b[2J", 1);
    ProtocolException noName =
        assertThrows(ProtocolException.class, () -> Hello.read(escape.toFrame(0)));
    assertTrue(noName.getMessage().startsWith("name in hello is 'a?[2J'"), noName.getMessage());
    Hello negative = new Hello("g", "a", -1);
    assertThrows(ProtocolException.class, () -> Hello.read(negative.toFrame(0)));
  }
}
