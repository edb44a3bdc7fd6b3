/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends the program and its arguments to the supervisor, at the start of the supervisor's standard
 * input. The supervisor's command line is not used, because Windows would expand wildcards and
 * remove quotes there.
 */
final class ProgramArguments {

  private ProgramArguments() {}

  static void write(List<String> words, OutputStream stream) throws IOException {
    DataOutputStream out = new DataOutputStream(stream);
    out.writeInt(words.size());
    for (String word : words) {
      // writeUTF() cannot be used, because it is limited to 64 KiB.
      out.writeInt(word.length());
      out.writeChars(word);
    }
    out.flush();
  }

  static List<String> read(DataInputStream in) throws IOException {
    List<String> words = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      StringBuilder word = new StringBuilder();
      for (int length = in.readInt(); length > 0; length--) {
        word.append(in.readChar());
      }
      words.add(word.toString());
    }
    return words;
  }
}
