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
 * A message between a member and its supervisor process, which runs the leader's program. Some
 * kinds of message are internal to the supervisor.
 *
 * <p>The expiry time of a lease is sent as a value of {@link System#nanoTime}, because a relative
 * time would extend the lease by the time that the message spends in the pipe. Both processes run
 * the same JVM binary on the same host, and that JVM reads the system's monotonic clock, so {@code
 * nanoTime} values from the two processes are comparable.
 */
public record SupervisorMessage(Kind kind, String group, long term, long number, String text) {

  private static final int MAX_TEXT_LENGTH = 2_000;

  /**
   * The kinds of messages. The comment on each kind explains the meaning of the message's {@code
   * number}. Unless stated otherwise, {@code text} is a human-readable description.
   */
  public enum Kind {
    /**
     * Instructs the supervisor to start the program, unless the program is already running. {@code
     * number} is the time at which the lease expires, and {@code text} is the member's id.
     */
    RUN,
    /**
     * The lease was renewed, possibly during a hand-over. {@code number} is the new expiry time of
     * the lease.
     */
    RENEW,
    END,
    /**
     * The program has started. {@code number} is the process id, and {@code text} is the program's
     * control group, if any.
     */
    STARTED,
    /**
     * Some of the program's processes may still be running, although the timeout after SIGKILL has
     * expired.
     */
    STUCK,
    /** The program could not be started. {@code number} is the exit status. */
    NOT_STARTED,
    /**
     * The lease in a {@link #RUN} message had expired when the supervisor read the message, so the
     * program was not started.
     */
    TOO_LATE,
    /**
     * The program has exited by itself, and none of its child processes remains. {@code number} is
     * the exit status.
     */
    ENDED_BY_ITSELF,
    /**
     * The program and all its child processes were terminated. {@code number} is the program's exit
     * status, and {@code text} is the reason.
     */
    ENDED,
    /** Internal to the supervisor: a program may have exited. */
    CHECK,
    /** Internal to the supervisor: the supervisor has received a termination signal. */
    SIGNALLED,
    /** Internal to the supervisor: the member's process has exited. */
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

  /** Writes the message to the stream with a single write call. */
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

  /**
   * Blocks until the next message has been read. Throws an {@link IOException} at the end of the
   * stream.
   */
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
