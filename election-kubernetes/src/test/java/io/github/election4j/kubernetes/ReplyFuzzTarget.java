/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.election4j.spi.PodSource.Pod;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;

/**
 * What holds for any bytes, taken as a response, as parts of one, and as a token's claims: they are
 * read or refused by an {@code IOException}, with the same result however the network splits them,
 * and a pod that is read is plain text. {@link ParsersTest} gives it seeded input, and the fuzzer
 * of the profile {@code fuzzing} looks for a method of this name.
 */
public final class ReplyFuzzTarget {

  private interface Parser {
    Object parse(InputStream in) throws IOException;
  }

  private ReplyFuzzTarget() {}

  /** Checks it. */
  public static void fuzzerTestOneInput(byte[] input) {
    String text = new String(input, ISO_8859_1);
    Parser response = in -> pods(HttpResponse.read(in).body());
    check(text, response);
    check("HTTP/1.1 200 OK\r\n" + text, response);
    check("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + text, response);
    check(text, ReplyFuzzTarget::pods);
    check(Samples.page("", text), ReplyFuzzTarget::pods);
    check(Samples.page("", Samples.pod("a", text)), ReplyFuzzTarget::pods);
    String claims = Base64.getUrlEncoder().withoutPadding().encodeToString(input);
    check("", in -> Token.parse("a." + claims + ".c").claims());
  }

  private static List<Pod> pods(InputStream body) throws IOException {
    PodList list = new PodList(1);
    list.readPage(body);
    for (Pod pod : list.pods()) {
      if (!(pod.uid() + pod.name() + pod.node() + pod.address()).matches("[\\w.:\\[\\]-]+")) {
        throw new AssertionError("not plain text: " + pod);
      }
    }
    return list.pods();
  }

  private static void check(String text, Parser parser) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    Object whole = outcome(parser, new ByteArrayInputStream(bytes));
    Object split = outcome(parser, byteByByte(bytes));
    if (!whole.equals(split)) {
      throw new AssertionError("%s at once, but %s byte by byte".formatted(whole, split));
    }
  }

  private static Object outcome(Parser parser, InputStream in) {
    try {
      return parser.parse(in);
    } catch (IOException refused) {
      return "refused";
    }
  }

  private static InputStream byteByByte(byte[] bytes) {
    return new ByteArrayInputStream(bytes) {
      @Override
      public synchronized int read(byte[] into, int offset, int length) {
        return super.read(into, offset, Math.min(length, 1));
      }

      @Override
      public synchronized int available() {
        return 0;
      }
    };
  }
}
