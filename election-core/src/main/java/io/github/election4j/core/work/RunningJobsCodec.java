/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static io.github.election4j.core.records.EnvelopeKind.RUNNING_JOBS_ANSWER;
import static io.github.election4j.core.records.EnvelopeKind.RUNNING_JOBS_QUESTION;

import io.github.election4j.core.records.EnvelopeKind;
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
final class RunningJobsCodec {

  private static final int INCOMPLETE = 0;
  private static final int COMPLETE = 1;

  private RunningJobsCodec() {}

  static Envelope question(String sender) {
    return RUNNING_JOBS_QUESTION.newEnvelope(sender, new byte[0]);
  }

  /** Returns an answer without names if the body would be longer than {@code maxBytes}. */
  static Envelope answer(String sender, Collection<String> names, int maxBytes) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(COMPLETE);
      for (String name : names) {
        out.writeUTF(name);
        if (out.size() > maxBytes) {
          return RUNNING_JOBS_ANSWER.newEnvelope(sender, new byte[] {INCOMPLETE});
        }
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return RUNNING_JOBS_ANSWER.newEnvelope(sender, bytes.toByteArray());
  }

  static RunningJobs readAnswer(Envelope reply) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(reply.body()));
    int flag = in.read();
    if (EnvelopeKind.of(reply) != RUNNING_JOBS_ANSWER || (flag != COMPLETE && flag != INCOMPLETE)) {
      throw new IOException("got an %s; expected a list of running jobs".formatted(reply));
    }
    Set<String> names = new HashSet<>();
    while (in.available() > 0) {
      names.add(in.readUTF());
    }
    return new RunningJobs(flag == COMPLETE, names);
  }
}
