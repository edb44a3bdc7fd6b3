/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Generates random messages and records of every kind, including the boundary values of each range.
 * The same seed produces the same values.
 */
final class RandomValues {

  private static final List<Class<?>> KINDS = kinds(Message.class).toList();
  static final int MESSAGE_KINDS = KINDS.size();

  private static final List<Long> ENDS =
      List.of(0L, WireLimits.MAX_PROMISE_NANOS, WireLimits.MAX_TERM, Long.MAX_VALUE, -1L);
  private static final List<String> CHARACTERS = List.of("a", "Z", "7", "-", " ", "é", "漢", "🗳");

  private final Random random;

  /** A counter that makes the generated names unique. */
  private int drawn;

  RandomValues(long seed) {
    this.random = new Random(seed);
  }

  private static Stream<Class<?>> kinds(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(RandomValues::kinds)
        : Stream.of(type);
  }

  Message message(int kind) {
    return (Message) record(KINDS.get(kind));
  }

  /**
   * Creates a record with random components, and retries if the record's constructor refuses the
   * components.
   */
  Object record(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class[]::new);
    while (true) {
      Object[] values =
          Stream.of(components).map(each -> value(each.getGenericType())).toArray(Object[]::new);
      if (type == PeerRequest.Heartbeat.class && values[3] instanceof Optional<?> carried) {
        values[2] = carried.map(one -> ((Configuration) one).id()).orElse(ConfigurationId.FIRST);
      }
      try {
        return type.getDeclaredConstructor(types).newInstance(values);
      } catch (InvocationTargetException refused) {
        if (!(refused.getCause() instanceof IllegalArgumentException)) {
          throw new AssertionError(refused);
        }
      } catch (ReflectiveOperationException impossible) {
        throw new LinkageError(type.getName(), impossible);
      }
    }
  }

  private Object value(Type type) {
    if (type instanceof ParameterizedType generic) {
      return values((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isRecord()) {
      return record(plain);
    }
    if (plain.isEnum()) {
      return oneOf(List.of(plain.getEnumConstants()));
    }
    return switch (plain.getSimpleName()) {
      case "String" -> random.nextBoolean() ? name() : text();
      case "boolean" -> random.nextBoolean();
      case "int" -> random.nextBoolean() ? random.nextInt(5) : WireLimits.MAX_PRIORITY;
      case "OptionalLong" ->
          random.nextBoolean() ? OptionalLong.of(number()) : OptionalLong.empty();
      default -> number();
    };
  }

  private Object values(Class<?> type, Type... of) {
    if (type == Optional.class) {
      return random.nextBoolean() ? Optional.of(value(of[0])) : Optional.empty();
    }
    boolean full = of[0] == ConfigurationMember.class && random.nextInt(50) == 0;
    int size = full ? WireLimits.MAX_MEMBERS : random.nextInt(6);
    if (type == List.class) {
      return Stream.generate(() -> value(of[0])).limit(size).toList();
    }
    Map<Object, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < size; i++) {
      map.put(name(), value(of[1]));
    }
    return map;
  }

  private long number() {
    return switch (random.nextInt(4)) {
      case 0 -> oneOf(ENDS);
      case 1 -> random.nextLong();
      default -> random.nextLong(1_000);
    };
  }

  private String name() {
    String name = "n" + drawn++;
    return random.nextInt(4) > 0 ? name : name + "_".repeat(128 - name.length());
  }

  private String text() {
    int characters = random.nextInt(4) > 0 ? random.nextInt(12) : WireLimits.MAX_ADDRESS_BYTES / 4;
    return String.join("", Stream.generate(() -> oneOf(CHARACTERS)).limit(characters).toList());
  }

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
