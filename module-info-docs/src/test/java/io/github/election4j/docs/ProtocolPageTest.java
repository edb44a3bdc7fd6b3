/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ControlReply;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.MemberRole;
import io.github.election4j.wire.Message;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.WireCodec;
import io.github.election4j.wire.WireLimits;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads bytes by the blocks of the page alone, as the author of a member in another language. */
@DisplayName("The manual page protocol.md")
class ProtocolPageTest {

  private static final Path PAGE = Path.of("internals/protocol.md");
  private static final Path GOLDEN =
      Path.of("../election-api/src/test/resources/io/github/election4j/wire/golden-frames.txt");
  private static final Pattern LINE =
      Pattern.compile(
          "(?m)^(\\w+)(?: (\\p{XDigit}{2}))?(?= *(?:#|$))|^  (\\w+) +([^#\\n]*[^# \\n])");
  private static final Pattern LIMIT = Pattern.compile("(?m)^\\| `(MAX_\\w+)` \\| (\\d+) \\|");
  private static final Pattern CONDITION = Pattern.compile("(.*) if (\\w+) is (\\d+)");

  /** The fields of each structure, name before type, and the names of messages by their kinds. */
  private final Map<String, List<String>> structures = new LinkedHashMap<>();

  private final Map<String, String> kinds = new LinkedHashMap<>();

  ProtocolPageTest() throws IOException {
    List<String> fields = new ArrayList<>();
    for (MarkdownBlock block : MarkdownBlock.read(PAGE)) {
      Matcher line = LINE.matcher(block.language().equals("fields") ? block.text() : "");
      while (line.find()) {
        if (line.group(1) != null) {
          fields = new ArrayList<>();
          structures.put(line.group(1), fields);
        } else {
          fields.addAll(List.of(line.group(3), line.group(4)));
        }
        if (line.group(2) != null) {
          kinds.put("" + Integer.parseInt(line.group(2), 16), line.group(1));
        }
      }
    }
  }

  @Test
  @DisplayName(
      "Decoding the golden frames according to the field lists in protocol.md gives the same"
          + " values as the codec")
  void fields() throws Exception {
    Set<String> met = new TreeSet<>();
    for (String line : Files.readAllLines(GOLDEN)) {
      if (line.startsWith("message/")) {
        byte[] frame = HexFormat.of().parseHex(line.substring(line.indexOf(' ') + 1));
        Message message = new WireCodec("orders").decode(frame);
        List<String> expected = new ArrayList<>(List.of(message.getClass().getSimpleName()));
        tell(message, expected);
        assertEquals(expected, message(ByteBuffer.wrap(frame)), line);
        met.add(expected.getFirst());
      }
    }
    assertEquals(new TreeSet<>(kinds.values()), met, "each message has a golden frame");
  }

  @Test
  @DisplayName(
      "The verdict, role and outcome codes and the limits in protocol.md match those in the code")
  void numbers() throws Exception {
    String page = Files.readString(PAGE);
    for (Enum<?>[] constants :
        List.of(Verdict.values(), MemberRole.values(), ControlReply.Outcome.values())) {
      for (Enum<?> constant : constants) {
        Pattern listed = Pattern.compile("\\b%s %s\\b".formatted(codeOf(constant), constant));
        assertTrue(listed.matcher(page).find(), listed::toString);
      }
    }
    List<MatchResult> limits = LIMIT.matcher(page).results().toList();
    assertFalse(limits.isEmpty());
    for (MatchResult limit : limits) {
      Object value = WireLimits.class.getField(limit.group(1)).get(null);
      assertEquals(value.toString(), limit.group(2), limit.group(1));
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The socket transport answers the example request in protocol.md as the page describes")
  void conversation() throws Exception {
    Sender sender = new Sender("a", 3, 0);
    Optional<String> leader = Optional.of("b");
    StatusReply status =
        new StatusReply(sender, MemberRole.FOLLOWER, 7, leader, false, 0, Configuration.NONE);
    int port = FreePorts.next();
    getClass().getModule().addUses(TransportProvider.class);
    TransportProvider socket =
        ServiceLoader.load(TransportProvider.class).stream()
            .map(ServiceLoader.Provider::get)
            .filter(provider -> provider.name().equals("socket"))
            .findFirst()
            .orElseThrow();
    Member member = Member.of("a", "127.0.0.1:" + port);
    try (Transport transport = socket.open(new TransportContext("orders", member, 3))) {
      transport.serve(new StatusHandler(status));
      try (Socket operator = new Socket(InetAddress.getLoopbackAddress(), port)) {
        operator.setSoTimeout(20_000);
        String question = MarkdownBlock.all("hex").getFirst().text();
        operator
            .getOutputStream()
            .write(HexFormat.of().parseHex(question.replaceAll("#.*|\\s", "")));
        DataInputStream answers = new DataInputStream(operator.getInputStream());
        List<String> hello = new ArrayList<>();
        read("Hello", frame(answers, "0", "0"), hello);
        assertEquals("a", hello.get(hello.indexOf("memberId") + 1));
        List<String> expected = new ArrayList<>(List.of("StatusReply"));
        tell(status, expected);
        assertEquals(expected, message(frame(answers, "2", "7")));
      }
    }
  }

  private ByteBuffer frame(DataInputStream in, String kind, String correlation) throws IOException {
    int length = in.readInt();
    ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
    in.readFully(frame.array(), Integer.BYTES, length);
    List<String> head = new ArrayList<>();
    read("Frame", frame.rewind(), head);
    assertEquals(List.of("length", "" + length, "kind", kind, "correlation", correlation), head);
    return frame;
  }

  /** The name of a whole message, then the names and values of its fields. */
  private List<String> message(ByteBuffer bytes) {
    List<String> head = new ArrayList<>();
    read("Message", bytes, head);
    String name = kinds.get(head.get(head.indexOf("kind") + 1));
    List<String> found = new ArrayList<>(List.of(name));
    read(name, bytes, found);
    assertEquals(0, bytes.remaining(), "left behind a " + name);
    return found;
  }

  private void read(String type, ByteBuffer bytes, List<String> found) {
    Matcher condition = CONDITION.matcher(type);
    if (condition.matches()) {
      if (found.get(found.lastIndexOf(condition.group(2)) + 1).equals(condition.group(3))) {
        read(condition.group(1), bytes, found);
      }
    } else if (type.startsWith("optional ")) {
      if (flag(bytes)) {
        read(type.substring("optional ".length()), bytes, found);
      }
    } else if (type.matches("(list|map) of .*")) {
      for (int left = bytes.getShort(); left > 0; left--) {
        if (type.startsWith("map")) {
          read("text", bytes, found);
        }
        read(type.replaceFirst("\\w+ of ", ""), bytes, found);
      }
    } else if (structures.containsKey(type)) {
      List<String> fields = structures.get(type);
      for (int i = 0; i < fields.size(); i += 2) {
        found.add(fields.get(i));
        read(fields.get(i + 1), bytes, found);
      }
    } else {
      found.add(plain(type, bytes));
    }
  }

  private static String plain(String type, ByteBuffer bytes) {
    return switch (type) {
      case "byte" -> "" + Byte.toUnsignedInt(bytes.get());
      case "short" -> "" + Short.toUnsignedInt(bytes.getShort());
      case "int" -> "" + bytes.getInt();
      case "long" -> "" + bytes.getLong();
      case "flag" -> "" + flag(bytes);
      case "text" -> {
        byte[] text = new byte[Short.toUnsignedInt(bytes.getShort())];
        bytes.get(text);
        yield new String(text, StandardCharsets.UTF_8);
      }
      default -> throw new IllegalArgumentException("the page does not say what is a " + type);
    };
  }

  private static boolean flag(ByteBuffer bytes) {
    byte flag = bytes.get();
    assertEquals(flag & 1, flag, "a flag");
    return flag == 1;
  }

  /** The same of a message of the library: its record has the names of the page. */
  private static void tell(Object value, List<String> found) throws ReflectiveOperationException {
    switch (value) {
      case Record record -> {
        for (RecordComponent component : record.getClass().getRecordComponents()) {
          found.add(component.getName());
          tell(component.getAccessor().invoke(record), found);
        }
      }
      case Optional<?> optional -> tell(optional.stream().toList(), found);
      case OptionalLong optional -> optional.stream().forEach(number -> found.add("" + number));
      case Map<?, ?> map ->
          map.forEach((key, number) -> found.addAll(List.of("" + key, "" + number)));
      case Collection<?> values -> {
        for (Object each : values) {
          tell(each, found);
        }
      }
      case Enum<?> constant -> found.add(codeOf(constant));
      default -> found.add(value.toString());
    }
  }

  private static String codeOf(Enum<?> constant) throws ReflectiveOperationException {
    return constant.getDeclaringClass().getMethod("code").invoke(constant).toString();
  }

  private record StatusHandler(Reply status) implements RequestHandler {

    @Override
    public Reply handle(Request request, Origin origin) {
      assertEquals(new StatusRequest(), request);
      return status;
    }

    @Override
    public CompletableFuture<Envelope> exchange(Envelope request, Origin origin) {
      throw new AssertionError("an operator sends no envelope");
    }
  }
}
