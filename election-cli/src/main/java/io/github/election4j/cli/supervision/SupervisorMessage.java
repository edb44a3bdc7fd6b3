/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * A message between a member and the supervisor of its programs, or within the supervisor.
 *
 * <p>The end of a lease is a moment of {@link System#nanoTime}, because a relative time would grow
 * by as long as the message waits in the pipe. Both processes run the same JVM binary on one host,
 * which reads the system's monotonic clock, so their readings can be compared.
 */
public record SupervisorMessage(Kind kind, String group, long term, long number, String text) {

  private static final int MAX_TEXT_LENGTH = 2_000;

  /** The kinds of messages. Their comments explain the number; the text is for people. */
  public enum Kind {
    /** Start the program, unless one runs. Number: the end of the lease. Text: the member's id. */
    RUN,
    /** The lease was renewed. Number: the end of the lease. */
    RENEW,
    END,
    /** The program runs. Number: its process id. Text: its control group, if it has one. */
    STARTED,
    /** The program got SIGKILL long ago, and some of its processes may still run. */
    STUCK,
    /** The program could not be started. Number: the exit status. */
    NOT_STARTED,
    /** The lease of a {@link #RUN} had ended when it was read, so nothing was started. */
    TOO_LATE,
    /** The program has ended by itself, with all its child processes. Number: its exit status. */
    ENDED_BY_ITSELF,
    /** The program was ended, with all its children. Number: its exit status. Text: the reason. */
    ENDED,
    /** Internal to the supervisor: a program may have ended. */
    CHECK,
    /** Internal to the supervisor: it got a signal to end. */
    SIGNALLED,
    /** Internal to the supervisor: the member has ended. */
    MEMBER_GONE
  }

  public SupervisorMessage {
    text = text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "...";
  }

  static SupervisorMessage of(Kind kind) {
    return new SupervisorMessage(kind, "", 0, 0, "");
  }

  SupervisorMessage reply(Kind about, long aboutNumber, String aboutText) {
    return new SupervisorMessage(about, group, term, aboutNumber, aboutText);
  }

  public boolean isOver() {
    return isByItself() || kind == Kind.ENDED || kind == Kind.TOO_LATE;
  }

  public boolean isByItself() {
    return kind == Kind.NOT_STARTED || kind == Kind.ENDED_BY_ITSELF;
  }

  /** Writes the message with one write. */
  void write(OutputStream stream) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeUTF(kind.name());
    out.writeUTF(group);
    out.writeLong(term);
    out.writeLong(number);
    out.writeUTF(text);
    bytes.writeTo(stream);
    stream.flush();
  }

  /** Waits for the next message. Throws at the end of the stream. */
  static SupervisorMessage read(DataInputStream in) throws IOException {
    String kind = in.readUTF();
    try {
      return new SupervisorMessage(
          Kind.valueOf(kind), in.readUTF(), in.readLong(), in.readLong(), in.readUTF());
    } catch (IllegalArgumentException unknown) {
      throw new IOException("unknown kind of message '%s'".formatted(kind), unknown);
    }
  }
}
