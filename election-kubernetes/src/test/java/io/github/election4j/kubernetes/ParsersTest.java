/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import static io.github.election4j.kubernetes.Samples.stream;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random input comes from a seed, which {@code -Dfuzz.seed=N} replaces. */
@DisplayName("The HTTP and JSON parsers")
class ParsersTest {

  private static final long SEED = Long.getLong("fuzz.seed", 20_261_227);
  private static final String PAGE = Samples.page("", Samples.pod("a", "fd00::1"));
  private static final String OK = "HTTP/1.1 200 OK\r\n";
  private static final String CHUNKED = OK + "Transfer-Encoding: chunked\r\n\r\n";

  private final Random random = new Random(SEED);

  @Test
  @DisplayName(
      "The JSON reader can skip any kind of value and still read the next string correctly")
  void roundTrip() throws IOException {
    for (int i = 0; i < 1_000; i++) {
      String text = randomText();
      String document = "{\"skipped\":%s,\"kept\":%s}".formatted(randomValue(4), quote(text));
      JsonReader json = new JsonReader(stream(document), Long.MAX_VALUE);
      assertEquals(text, json.nextStringField("kept"), document);
      json.endDocument();
    }
  }

  @Test
  @DisplayName("The HTTP parser reads a chunked body with chunks of any size")
  void chunks() throws IOException {
    for (int size = 1; size <= PAGE.length(); size++) {
      assertEquals(PAGE, body(Samples.chunked(PAGE, size)));
    }
    assertEquals("0123456789", body(CHUNKED + "0A ;x=y\r\n0123456789\r\n0\r\nTrailer: 1\r\n\r\n"));
    assertEquals("ab", body("HTTP/1.1 200\ncontent-LENGTH:2\n\nabc"));
  }

  @Test
  @DisplayName("The HTTP and JSON parsers refuse a response that is truncated at any position")
  void truncation() throws IOException {
    for (String response : responses()) {
      assertEquals(1, countPods(response));
      for (int length = 0; length < response.length(); length++) {
        String part = response.substring(0, length);
        assertThrows(ProtocolException.class, () -> countPods(part), part);
      }
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The HTTP and JSON parsers never throw an unexpected exception for a randomly corrupted"
          + " response, pod list or token")
  void mutations() {
    List<String> samples =
        Stream.concat(responses().stream(), Stream.of(PAGE, Samples.CLAIMS)).toList();
    for (int i = 0; i < 2_000; i++) {
      StringBuilder text = new StringBuilder(samples.get(i % samples.size()));
      for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
        int at = random.nextInt(text.length());
        String other = pick("", "\"", "\\", "{", "}", "[", ",", ":", "\n", "f", "0", randomText());
        text.replace(at, at + random.nextInt(3), other);
      }
      byte[] input = text.toString().getBytes(UTF_8);
      assertDoesNotThrow(() -> ReplyFuzzTarget.fuzzerTestOneInput(input), text::toString);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", "[1,]", "[,1]", "[1 2]", "[[]1]", "[}", "{]", "{\"a\"}", "{\"a\":}", "{\"a\":1,}",
        "{a:1}", "01", "1.", "-", "+1", "nul", "\"\n\"", "\"\\x\"", "\"\\u12g4\"", "1 1"
      })
  @DisplayName("The JSON reader refuses malformed JSON, even in a value that it skips")
  void malformedJson(String document) {
    assertThrows(ProtocolException.class, () -> skip(document));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SSH-2.0\r\n\r\n",
        "HTTP/1.1 2000\r\n\r\n",
        OK + "no colon\r\n\r\n",
        OK + "Content-Length: -1\r\n\r\n",
        OK + "Content-Length: 99999999999999999999\r\n\r\n",
        OK + "Content-Length: 1\r\nContent-Length: 2\r\n\r\nab",
        OK + "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n",
        CHUNKED + "1\r\nab\r\n0\r\n\r\n",
        CHUNKED + "-1\r\n\r\n",
        CHUNKED + "ffffffffffffffff\r\n"
      })
  @DisplayName("The HTTP parser refuses a malformed response")
  void malformedHttp(String response) {
    assertThrows(ProtocolException.class, () -> body(response));
  }

  @Test
  @DisplayName(
      "The HTTP and JSON parsers limit the nesting depth, the header count, and the length of"
          + " strings, literals and lines")
  void limits() throws IOException {
    int depth = JsonReader.MAX_DEPTH;
    skip("[".repeat(depth) + "]".repeat(depth));
    assertThrows(
        ProtocolException.class, () -> skip("[".repeat(depth + 1) + "]".repeat(depth + 1)));
    assertThrows(ProtocolException.class, () -> skip("1".repeat(1_000)));
    for (String unit : List.of("x", "\\n")) {
      String string = '"' + unit.repeat(JsonReader.MAX_STRING_LENGTH + 1) + '"';
      skip(string);
      assertThrows(ProtocolException.class, new JsonReader(stream(string), 1 << 20)::nextString);
    }

    String headers = OK + "A: b\r\n".repeat(HttpResponse.MAX_HEADERS);
    assertEquals("", body(headers + "\r\n"));
    assertThrows(ProtocolException.class, () -> body(headers + "A: b\r\n\r\n"));
    String value = "b".repeat(HttpResponse.MAX_LINE_LENGTH);
    assertThrows(ProtocolException.class, () -> body(OK + "A: " + value + "\r\n\r\n"));
  }

  private static List<String> responses() {
    return List.of(Samples.response(200, PAGE), Samples.chunked(PAGE, 100), OK + "\r\n" + PAGE);
  }

  private static int countPods(String response) throws IOException {
    PodList list = new PodList(7400);
    list.readPage(HttpResponse.read(stream(response)).body());
    return list.pods().size();
  }

  private static String body(String response) throws IOException {
    return new String(HttpResponse.read(stream(response)).body().readAllBytes(), UTF_8);
  }

  private static void skip(String document) throws IOException {
    JsonReader json = new JsonReader(stream(document), Long.MAX_VALUE);
    json.skipValue();
    json.endDocument();
  }

  private String randomValue(int depth) {
    String value =
        switch (random.nextInt(depth == 0 ? 2 : 4)) {
          case 0 -> pick("true", "false", "null", "0", "-12", "1.5e-3", "2E+10");
          case 1 -> quote(randomText());
          case 2 ->
              Stream.generate(() -> randomValue(depth - 1))
                  .limit(random.nextInt(4))
                  .collect(joining(",", "[", "]"));
          default ->
              Stream.generate(() -> quote(randomText()) + ":" + randomValue(depth - 1))
                  .limit(random.nextInt(4))
                  .collect(joining(",", "{", "}"));
        };
    return pick("", " ", "\r\n\t") + value + pick("", " ");
  }

  private String randomText() {
    return Stream.generate(
            () -> pick("a", "\"", "\\", "/", "}", "\b\f\n\r\t", "\u00e9", "\ud83d\ude00"))
        .limit(random.nextInt(6))
        .collect(joining());
  }

  /** Writes each character in one of the ways that JSON allows. */
  private String quote(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int point : text.codePoints().toArray()) {
      int escape = "\"\\/\b\f\n\r\t".indexOf(point);
      if (random.nextBoolean()) {
        Character.toString(point).chars().forEach(unit -> quoted.append("\\u%04x".formatted(unit)));
      } else if (escape >= 0) {
        quoted.append('\\').append("\"\\/bfnrt".charAt(escape));
      } else {
        quoted.appendCodePoint(point);
      }
    }
    return quoted.append('"').toString();
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
