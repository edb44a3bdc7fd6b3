/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.address;

/**
 * The rule for the setting {@code service-address}. The builder applies it to the member's own
 * address, and the engine to the address that a leader sends. A valid address has no space and no
 * control character, so an application can put it into a log or an HTTP header.
 */
public final class ServiceAddress {

  private static final int MAX_LENGTH = 512;

  /** Describes {@link #isValid} for an error message. */
  public static final String RULE =
      "expected 1 to " + MAX_LENGTH + " printable ASCII characters, without spaces";

  private ServiceAddress() {}

  public static boolean isValid(String text) {
    return !text.isEmpty()
        && text.length() <= MAX_LENGTH
        && text.chars().allMatch(each -> each >= '!' && each <= '~');
  }
}
