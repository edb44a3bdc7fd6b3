/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A response of HTTP/1.1 (RFC 9112) on a connection that is closed after it.
 *
 * @param headers by their names in lower case; repeated ones are joined by commas
 * @param body throws if it ends before its length or its last chunk. A body that has neither ends
 *     with the connection, so its reader must notice a truncation, as {@link JsonReader} does
 */
record HttpResponse(int status, Map<String, String> headers, InputStream body) {

  static final int MAX_LINE_LENGTH = 8 * 1024;
  static final int MAX_HEADERS = 100;

  private static final Pattern STATUS_LINE = Pattern.compile("(?s)HTTP/1\\.[01] \\d{3}( .*)?");
  private static final Pattern DECIMAL = Pattern.compile("\\d{1,18}");
  private static final Pattern HEXADECIMAL = Pattern.compile("\\p{XDigit}{1,15}");

  /** Reads up to the start of the body. */
  static HttpResponse read(InputStream connection) throws IOException {
    InputStream in = new BufferedInputStream(connection);
    String statusLine = readLine(in);
    if (!STATUS_LINE.matcher(statusLine).matches()) {
      throw new ProtocolException("it is not HTTP/1.1");
    }
    int status = Integer.parseInt(statusLine.split(" ", 3)[1]);
    Map<String, String> headers = readHeaders(in);
    return new HttpResponse(status, headers, bodyOf(headers, in));
  }

  /** Returns 0 without the header, or if it holds a date, which the API server never sends. */
  long retryAfterSeconds() {
    String seconds = headers.getOrDefault("retry-after", "");
    return DECIMAL.matcher(seconds).matches() ? Long.parseLong(seconds) : 0;
  }

  private static InputStream bodyOf(Map<String, String> headers, InputStream in)
      throws ProtocolException {
    String encoding = headers.get("transfer-encoding");
    if (encoding != null) {
      if (!encoding.equalsIgnoreCase("chunked")) {
        throw new ProtocolException("its Transfer-Encoding is not chunked");
      }
      return new Body(in, 0, /* moreChunks= */ true);
    }
    String length = headers.get("content-length");
    if (length == null) {
      return in;
    }
    if (!DECIMAL.matcher(length).matches()) {
      throw new ProtocolException("its Content-Length is malformed");
    }
    return new Body(in, Long.parseLong(length), /* moreChunks= */ false);
  }

  private static Map<String, String> readHeaders(InputStream in) throws IOException {
    Map<String, String> headers = new HashMap<>();
    int count = 0;
    for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
      if (++count > MAX_HEADERS) {
        throw new ProtocolException("it has more than " + MAX_HEADERS + " headers");
      }
      int colon = line.indexOf(':');
      if (colon <= 0) {
        throw new ProtocolException("a header is malformed");
      }
      String name = line.substring(0, colon).toLowerCase(Locale.ROOT);
      String value = line.substring(colon + 1).strip();
      headers.put(name, headers.containsKey(name) ? headers.get(name) + "," + value : value);
    }
    return headers;
  }

  private static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw truncated();
      }
      if (line.length() == MAX_LINE_LENGTH) {
        throw new ProtocolException("a line has more than " + MAX_LINE_LENGTH + " bytes");
      }
      line.append((char) next);
    }
    return line.toString().stripTrailing();
  }

  private static ProtocolException truncated() {
    return new ProtocolException("it ends too early");
  }

  /** A body in chunks. One with a {@code Content-Length} is read as a single, last chunk. */
  private static final class Body extends InputStream {

    private final InputStream in;
    private long remaining;
    private boolean moreChunks;

    Body(InputStream in, long remaining, boolean moreChunks) {
      this.in = in;
      this.remaining = remaining;
      this.moreChunks = moreChunks;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      if (remaining == 0 && moreChunks) {
        beginChunk();
      }
      if (remaining == 0) {
        return -1;
      }
      int count = in.read(bytes, offset, (int) Math.min(length, remaining));
      if (count < 0) {
        throw truncated();
      }
      remaining -= count;
      if (remaining == 0 && moreChunks && !readLine(in).isEmpty()) {
        throw new ProtocolException("a chunk is longer than its size");
      }
      return count;
    }

    private void beginChunk() throws IOException {
      String size = readLine(in).split(";", 2)[0].strip();
      if (!HEXADECIMAL.matcher(size).matches()) {
        throw new ProtocolException("the size of a chunk is malformed");
      }
      remaining = Long.parseLong(size, 16);
      if (remaining == 0) {
        moreChunks = false;
        readHeaders(in); // The trailer, which ends the response.
      }
    }
  }
}
