/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import io.github.election4j.spi.PodSource.OwnPod;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Base64;

/**
 * A service account's token that is bound to a pod: a JSON Web Token. Its signature is not checked,
 * because it comes from the kubelet. Not a record, whose {@code toString} would show the secret.
 */
final class Token {

  /** What the claim {@code kubernetes.io} says of the token's holder. */
  record Claims(String namespace, String serviceAccount, OwnPod pod) {}

  /** A text that shares this many characters in a row with the token counts as quoting it. */
  private static final int QUOTE_LENGTH = 12;

  private final String secret;
  private final Claims claims;

  private Token(String secret, Claims claims) {
    this.secret = secret;
    this.claims = claims;
  }

  static Token parse(String text) throws IOException {
    // This also keeps line ends out of the request's header.
    if (!text.matches("[\\w-]+\\.[\\w-]+\\.[\\w-]+")) {
      throw new ProtocolException("it is not a JSON Web Token");
    }
    byte[] payload;
    try {
      payload = Base64.getUrlDecoder().decode(text.split("\\.", -1)[1]);
    } catch (IllegalArgumentException e) {
      throw new ProtocolException("its claims are not Base64");
    }
    JsonReader json = new JsonReader(new ByteArrayInputStream(payload), payload.length);
    for (json.beginObject(); json.hasNext(); ) {
      if (json.nextName().equals("kubernetes.io")) {
        return new Token(text, readClaims(json));
      }
      json.skipValue();
    }
    throw new ProtocolException("it lacks the claim kubernetes.io");
  }

  private static Claims readClaims(JsonReader json) throws IOException {
    String namespace = "";
    String serviceAccount = "";
    Metadata pod = Metadata.ABSENT;
    for (json.beginObject(); json.hasNext(); ) {
      switch (json.nextName()) {
        case "namespace" -> namespace = json.nextString();
        case "serviceaccount" -> serviceAccount = json.nextStringField("name");
        case "pod" -> pod = Metadata.read(json);
        default -> json.skipValue();
      }
    }
    return new Claims(
        Syntax.name(namespace, "the namespace"),
        Syntax.name(serviceAccount, "the service account's name"),
        new OwnPod(Syntax.uid(pod.uid()), Syntax.name(pod.name(), "the pod's name")));
  }

  Claims claims() {
    return claims;
  }

  /** Returns the value of the header {@code Authorization}. */
  String authorization() {
    return "Bearer " + secret;
  }

  /** Returns whether the text holds this token or a part of it. */
  boolean isQuotedIn(String text) {
    for (int end = QUOTE_LENGTH; end <= text.length(); end++) {
      if (secret.contains(text.substring(end - QUOTE_LENGTH, end))) {
        return true;
      }
    }
    return false;
  }
}
