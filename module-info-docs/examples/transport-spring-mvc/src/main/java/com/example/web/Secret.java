/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The credential that the members and their operators share. The server may be public, and without
 * a credential anyone could pose as a member.
 *
 * <p>A request carries a signature and never the secret, so a wrong scheme or address cannot reveal
 * the secret. Over plain HTTP, the network can still replay requests and forge replies.
 */
final class Secret {

  static final String HEADER = "Election-Signature";
  static final String VARIABLE = "HTTP_TRANSPORT_SECRET";

  private static final int MIN_LENGTH = 16;

  private final SecretKeySpec key;

  Secret(String text) {
    if (!text.matches("\\p{Graph}{" + MIN_LENGTH + ",}")) {
      throw new IllegalArgumentException(
          "the secret (%s) must have at least %d ASCII characters, and no blanks"
              .formatted(VARIABLE, MIN_LENGTH));
    }
    key = new SecretKeySpec(text.getBytes(UTF_8), "HmacSHA256");
  }

  String sign(byte[] request) {
    try {
      Mac mac = Mac.getInstance(key.getAlgorithm());
      mac.init(key);
      return HexFormat.of().formatHex(mac.doFinal(request));
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("every JDK must provide " + key.getAlgorithm(), missing);
    }
  }

  /**
   * Compares in constant time, so that the time of a refusal does not reveal the right signature.
   */
  boolean hasSigned(byte[] request, Optional<String> signature) {
    return MessageDigest.isEqual(
        sign(request).getBytes(UTF_8), signature.orElse("").getBytes(UTF_8));
  }
}
