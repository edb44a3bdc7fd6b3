/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.log;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** What exceptions say, to people and to those who decide on the death of a peer. */
public final class Failures {

  private Failures() {}

  /** A new exception with the stack of the calling thread, and what went wrong as its cause. */
  public static IOException of(Throwable met) {
    return new IOException(describe(cause(met)), cause(met));
  }

  /** The fault of work that another thread has done. */
  public static Throwable cause(Throwable met) {
    return met instanceof ExecutionException
        ? Objects.requireNonNullElse(met.getCause(), met)
        : met;
  }

  /** A failure for a person to put right. The words of its cause are the last value. */
  public static IOException of(Throwable cause, String format, Object... values) {
    Object[] all = Arrays.copyOf(values, values.length + 1);
    all[values.length] = describe(cause);
    return new IOException(format.formatted(all), cause);
  }

  /** It and all that has led to it, which comes last. */
  public static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }

  public static String describe(Throwable failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
  }
}
