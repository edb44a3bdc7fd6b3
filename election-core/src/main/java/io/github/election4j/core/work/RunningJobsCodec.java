/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import io.github.election4j.core.schedule.RunningJobs;
import io.github.election4j.wire.Envelope;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Encodes the question which jobs a member is running, and the answer. The manual's protocol page
 * specifies the bytes.
 */
public final class RunningJobsCodec {

  private static final int QUESTION = 8;
  private static final int ANSWER = 9;

  private static final int INCOMPLETE = 0;
  private static final int COMPLETE = 1;

  private RunningJobsCodec() {}

  static Envelope question(String sender) {
    return new Envelope(sender, QUESTION, new byte[0]);
  }

  /** Returns whether {@code request} is the question. Its body is ignored. */
  public static boolean isQuestion(Envelope request) {
    return request.kind() == QUESTION;
  }

  /** Returns an answer without names if the body would be longer than {@code maxBytes}. */
  static Envelope answer(String sender, Collection<String> names, int maxBytes) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(COMPLETE);
      for (String name : names) {
        out.writeUTF(name);
        if (out.size() > maxBytes) {
          return new Envelope(sender, ANSWER, new byte[] {INCOMPLETE});
        }
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return new Envelope(sender, ANSWER, bytes.toByteArray());
  }

  static RunningJobs readAnswer(Envelope reply) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(reply.body()));
    int flag = in.read();
    if (reply.kind() != ANSWER || (flag != COMPLETE && flag != INCOMPLETE)) {
      throw new IOException("got an %s; expected a list of running jobs".formatted(reply));
    }
    Set<String> names = new HashSet<>();
    while (in.available() > 0) {
      names.add(in.readUTF());
    }
    return new RunningJobs(flag == COMPLETE, names);
  }
}
