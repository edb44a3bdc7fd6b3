/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Optional;

/** The file of a vote store. An interface so that tests can inject failed and torn writes. */
public interface VoteFile extends Closeable {

  @FunctionalInterface
  interface Opener {

    VoteFile open(Path path) throws IOException;
  }

  /** Reads the whole file. */
  byte[] read() throws IOException;

  /** Writes all of the bytes, without an fsync. The caller may reuse the buffer afterwards. */
  void write(ByteBuffer bytes, long position) throws IOException;

  /** Returns when everything that was written is on the device. */
  void force() throws IOException;

  /**
   * Shortens the file, without an fsync. By default it keeps its length, which costs only space.
   */
  default void truncate(long length) throws IOException {}

  static VoteFile open(Path path) throws IOException {
    FileChannel channel =
        FileChannel.open(
            path, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    boolean opened = false;
    try {
      if (!StateDirectory.tryLock(channel, OnDisk.LOCKED_POSITION)) {
        throw new IOException(
            "vote record '%s' is in use by another process; if that is the same member, let it end first; otherwise give each member its own state directory"
                .formatted(path));
      }
      VoteFile file = new OnDisk(path, channel);
      opened = true;
      return file;
    } finally {
      if (!opened) {
        channel.close();
      }
    }
  }

  /**
   * A vote file on disk. Its channel locks the file itself, so that a second process is refused
   * even if somebody deletes the lock file of {@link StateDirectory}.
   */
  final class OnDisk implements VoteFile {

    /**
     * The locked byte lies beyond the end of a file of the initial size, which thus stays readable
     * under mandatory locking. All releases must lock the same byte to exclude each other.
     */
    static final long LOCKED_POSITION = 393 * 1_024L;

    /** The JDK copies each read through a direct buffer of its size, which the thread keeps. */
    private static final int MAX_READ = 128 * 1_024;

    private final Path path;
    private final Optional<Object> key;
    private final FileChannel channel;

    OnDisk(Path path, FileChannel channel) throws IOException {
      this.path = path;
      this.channel = channel;
      key = key(path);
    }

    @Override
    public byte[] read() throws IOException {
      byte[] bytes = new byte[Math.toIntExact(channel.size())];
      int done = 0;
      while (done < bytes.length) {
        int length = Math.min(MAX_READ, bytes.length - done);
        int read = channel.read(ByteBuffer.wrap(bytes, done, length), done);
        if (read < 0) {
          return Arrays.copyOf(bytes, done);
        }
        done += read;
      }
      return bytes;
    }

    @Override
    public void write(ByteBuffer bytes, long position) throws IOException {
      long next = position;
      while (bytes.hasRemaining()) {
        next += channel.write(bytes, next);
      }
    }

    @Override
    public void truncate(long length) throws IOException {
      channel.truncate(length);
    }

    @Override
    public void force() throws IOException {
      // force(false) is fdatasync: it makes a grown file's size durable too, and skips only
      // metadata that a read does not need, such as the modification time.
      channel.force(false);
      // Safety: a vote written to a deleted or replaced file would be gone after a restart.
      if (Files.notExists(path, LinkOption.NOFOLLOW_LINKS) || !key(path).equals(key)) {
        throw new IOException("the file was deleted or replaced while it was in use");
      }
    }

    /** The file key, if the file system has one. It distinguishes a file from its replacement. */
    private static Optional<Object> key(Path path) throws IOException {
      return Optional.ofNullable(
          Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
              .fileKey());
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
