/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import java.io.IOException;

/** The identity of a pod, in a list or in a token. A field that is absent is empty. */
record Metadata(String uid, String name) {

  static final Metadata ABSENT = new Metadata("", "");

  static Metadata read(JsonReader json) throws IOException {
    String uid = "";
    String name = "";
    for (json.beginObject(); json.hasNext(); ) {
      switch (json.nextName()) {
        case "uid" -> uid = json.nextString();
        case "name" -> name = json.nextString();
        default -> json.skipValue();
      }
    }
    return new Metadata(uid, name);
  }
}
