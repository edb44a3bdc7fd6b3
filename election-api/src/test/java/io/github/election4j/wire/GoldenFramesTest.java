/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Checks the published encoding of each message and vote record. These encodings must not change
 * within a protocol version. {@code ProtocolPageTest} checks the message fields against the manual.
 * To add a frame for each new kind of message, run this command in the module's directory: {@code
 * mvn test -Dtest=GoldenFramesTest -Dgolden.update}.
 */
@DisplayName("The golden frames (reference encodings) of messages and vote records")
final class GoldenFramesTest {

  private static final Path FILE =
      Path.of("src/test/resources/io/github/election4j/wire/golden-frames.txt");

  /**
   * The number of frames that released versions read and write. {@link #DIGEST_OF_RELEASED} is the
   * digest of these frames.
   */
  private static final int RELEASED = 54;

  private static final String DIGEST_OF_RELEASED =
      "6454635836134ca06760c5278990fb8a641657bd8ddc012ff0b63cdf2f337ad7";

  private static final WireCodec CODEC = new WireCodec("orders");

  /** Returns the frames of the given kind, either "message" or "record", keyed by frame name. */
  static Map<String, byte[]> frames(String kind) {
    Map<String, byte[]> frames = new LinkedHashMap<>();
    for (String line : lines()) {
      if (line.startsWith(kind + "/")) {
        String[] nameAndBytes = line.substring(kind.length() + 1).split(" ");
        frames.put(nameAndBytes[0], HexFormat.of().parseHex(nameAndBytes[1]));
      }
    }
    return frames;
  }

  private static List<String> lines() {
    try {
      return Files.readAllLines(FILE).stream().filter(line -> !line.startsWith("#")).toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Test
  @DisplayName(
      "Every kind of message has a reference encoding in golden-frames.txt that is unchanged"
          + " after decoding and re-encoding")
  void asPublished() throws Exception {
    Set<Class<?>> met = new HashSet<>();
    for (Map.Entry<String, byte[]> frame : frames("message").entrySet()) {
      Message message = CODEC.decode(frame.getValue());
      met.add(message.getClass());
      assertArrayEquals(frame.getValue(), CODEC.encode(message), frame.getKey());
      assertTrue(
          message.toString().contains(frame.getKey().replaceAll("[a-z-]+", "")), frame::getKey);
    }
    for (byte[] record : frames("record").values()) {
      assertArrayEquals(record, VoteRecordCodec.encode(VoteRecordCodec.decode(record)));
    }
    for (int kind = 0; kind < RandomValues.MESSAGE_KINDS; kind++) {
      Message message = new RandomValues(kind).message(kind);
      if (met.add(message.getClass())) {
        String name = message.getClass().getSimpleName();
        assertTrue(Boolean.getBoolean("golden.update"), name + " has no golden frame");
        String line = "message/%s %s%n".formatted(name, hex(CODEC.encode(message)));
        Files.writeString(FILE, line, StandardOpenOption.APPEND);
      }
    }
  }

  @Test
  @DisplayName(
      "The released encodings in golden-frames.txt never change, because a new field requires a"
          + " new kind of message")
  void releasedFramesStay() throws Exception {
    String released = String.join("\n", lines().subList(0, RELEASED)).replace(' ', '=');
    byte[] digest = MessageDigest.getInstance("SHA-256").digest(released.getBytes(UTF_8));
    assertEquals(DIGEST_OF_RELEASED, hex(digest));
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
