/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Reads JSON (RFC 8259) from a stream, value by value. It keeps nothing of what it skips, so its
 * memory does not grow with the document. An object is read like this, and an array alike:
 *
 * <pre>{@code
 * for (json.beginObject(); json.hasNext(); ) {
 *   switch (json.nextName()) {
 *     case "kind" -> kind = json.nextString();
 *     default -> json.skipValue();
 *   }
 * }
 * }</pre>
 *
 * <p>Malformed JSON, a value of another type than the caller expects, and an exceeded limit are a
 * {@link ProtocolException}.
 */
final class JsonReader {

  /** The {@code managedFields} of a pod are nested about 20 deep. */
  static final int MAX_DEPTH = 100;

  /** Applies to the strings that are returned. A skipped one may have any length. */
  static final int MAX_STRING_LENGTH = 4_096;

  private static final int MAX_LITERAL_LENGTH = 64;
  private static final Pattern LITERAL =
      Pattern.compile("true|false|null|-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");
  private static final int END = -1;

  private final InputStream in;
  private final long maxBytes;
  private final byte[] buffer = new byte[8 * 1024];
  private int position;
  private int limit;
  private long bytesRead;

  /** The closing bracket of each object or array that is open, the innermost last. */
  private final char[] closers = new char[MAX_DEPTH];

  private int depth;

  /** Whether the innermost object or array has just begun, so that no comma is due. */
  private boolean atFirst;

  JsonReader(InputStream in, long maxBytes) {
    this.in = in;
    this.maxBytes = maxBytes;
  }

  void beginObject() throws IOException {
    begin('{', '}');
  }

  void beginArray() throws IOException {
    begin('[', ']');
  }

  /** Moves to the next field or element. If there is none, leaves the object or array. */
  boolean hasNext() throws IOException {
    boolean first = atFirst;
    atFirst = false;
    if (peekToken() == closers[depth - 1]) {
      position++;
      depth--;
      return false;
    }
    if (!first) {
      expect(',');
    }
    return true;
  }

  String nextName() throws IOException {
    String name = nextString();
    expect(':');
    return name;
  }

  String nextString() throws IOException {
    expect('"');
    StringBuilder text = new StringBuilder();
    ByteArrayOutputStream unescaped = new ByteArrayOutputStream();
    for (int next = nextInString(); next != '"'; next = nextInString()) {
      if (next == '\\') {
        text.append(unescaped.toString(UTF_8)).append(nextEscape());
        unescaped.reset();
      } else {
        unescaped.write(next);
      }
      if (text.length() + unescaped.size() > MAX_STRING_LENGTH) {
        throw new ProtocolException("a JSON string is longer than " + MAX_STRING_LENGTH);
      }
    }
    return text.append(unescaped.toString(UTF_8)).toString();
  }

  /** Reads an object, and returns the string in one of its fields; empty if that is absent. */
  String nextStringField(String name) throws IOException {
    String value = "";
    for (beginObject(); hasNext(); ) {
      if (nextName().equals(name)) {
        value = nextString();
      } else {
        skipValue();
      }
    }
    return value;
  }

  /** Returns a number, {@code true}, {@code false} or {@code null} as it is written. */
  String nextLiteral() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int next = peekToken(); next > ' ' && ",]}".indexOf(next) < 0; next = peek()) {
      if (text.length() == MAX_LITERAL_LENGTH) {
        throw malformed();
      }
      text.append((char) next());
    }
    if (!LITERAL.matcher(text).matches()) {
      throw malformed();
    }
    return text.toString();
  }

  void skipValue() throws IOException {
    switch (peekToken()) {
      case '{' -> {
        for (beginObject(); hasNext(); ) {
          skipString();
          expect(':');
          skipValue();
        }
      }
      case '[' -> {
        for (beginArray(); hasNext(); ) {
          skipValue();
        }
      }
      case '"' -> skipString();
      default -> nextLiteral();
    }
  }

  /** Requires that the stream ends here. */
  void endDocument() throws IOException {
    if (peekToken() != END) {
      throw malformed();
    }
  }

  long bytesRead() {
    return bytesRead;
  }

  private void begin(char opener, char closer) throws IOException {
    expect(opener);
    if (depth == MAX_DEPTH) {
      throw new ProtocolException("its JSON is nested more than " + MAX_DEPTH + " deep");
    }
    closers[depth++] = closer;
    atFirst = true;
  }

  private void skipString() throws IOException {
    expect('"');
    for (int next = nextInString(); next != '"'; next = nextInString()) {
      if (next == '\\') {
        nextEscape();
      }
    }
  }

  private int nextInString() throws IOException {
    int next = next();
    if (next < ' ') {
      throw malformed();
    }
    return next;
  }

  private char nextEscape() throws IOException {
    int letter = next();
    return switch (letter) {
      case '"', '\\', '/' -> (char) letter;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> nextCodeUnit();
      default -> throw malformed();
    };
  }

  private char nextCodeUnit() throws IOException {
    int unit = 0;
    for (int i = 0; i < 4; i++) {
      int digit = next();
      if (!HexFormat.isHexDigit(digit)) {
        throw malformed();
      }
      unit = unit * 16 + HexFormat.fromHexDigit(digit);
    }
    return (char) unit;
  }

  private void expect(char token) throws IOException {
    peekToken();
    if (next() != token) {
      throw malformed();
    }
  }

  /** Skips white space, and returns the byte after it without taking that. */
  private int peekToken() throws IOException {
    int next = peek();
    while (next == ' ' || next == '\n' || next == '\r' || next == '\t') {
      position++;
      next = peek();
    }
    return next;
  }

  private int next() throws IOException {
    int next = peek();
    if (next == END) {
      throw new ProtocolException("it ends too early");
    }
    position++;
    return next;
  }

  private int peek() throws IOException {
    if (position == limit) {
      position = 0;
      limit = Math.max(0, in.read(buffer));
      bytesRead += limit;
      if (bytesRead > maxBytes) {
        throw new TooLargeException();
      }
    }
    return position < limit ? Byte.toUnsignedInt(buffer[position]) : END;
  }

  private static ProtocolException malformed() {
    return new ProtocolException("its JSON is malformed, or has a value of an unexpected type");
  }

  /** The document has more than {@code maxBytes}. */
  static final class TooLargeException extends ProtocolException {

    private static final long serialVersionUID = 1;

    TooLargeException() {
      super("it is too large");
    }
  }
}
