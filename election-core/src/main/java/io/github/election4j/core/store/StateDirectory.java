/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.platform.SystemPlatform;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state directory of a member, held by one process until it is closed or the process ends.
 *
 * <p>It belongs to the user that this process runs as. A user that can read the record knows the
 * identity by which peers recognize this member. A user that can write there, or change a link that
 * leads there, can give the member a wrong record, and then it votes twice.
 *
 * <p>The lock lies on a file of its own, which stays: it is there before the vote file is made,
 * names the process that holds it, and remembers that a vote file was made, so that one that has
 * vanished is missed. Deleting this file admits no other process: the vote file is locked as well.
 */
final class StateDirectory implements Closeable {

  static final String VOTES = "votes";

  /** Under this name a vote file is made; a crash may leave it. */
  static final String UNFINISHED_VOTES = "votes.new";

  private static final String LOCK = "lock";
  private static final Set<String> FILES = Set.of(VOTES, UNFINISHED_VOTES, LOCK);

  private static final Set<PosixFilePermission> OWN_DIRECTORY =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> OWN_FILE =
      PosixFilePermissions.fromString("rw-------");

  /** No other user may rename what is below. Other files there stay readable. */
  private static final Set<PosixFilePermission> PARENT =
      PosixFilePermissions.fromString("rwxr-xr-x");

  /** The name of a temporary file that shows the user of this process. */
  private static final String PROBE = "owner";

  /** The text of the lock file is written over as a whole, so that it never says less. */
  private static final int TEXT_SIZE = 64;

  /** Follows the holder until a vote file was made. */
  private static final String NOTHING_MADE = "no votes yet";

  /** Beyond the text, so that others can read it where locks are mandatory. */
  private static final long LOCKED_POSITION = 1_024;

  private final Path path;
  private final FileChannel lock;
  private boolean voteFileMade;

  private StateDirectory(Path path, FileChannel lock, boolean voteFileMade) {
    this.path = path;
    this.lock = lock;
    this.voteFileMade = voteFileMade;
  }

  /**
   * Takes a directory that exists, or fails at once. It is closed to other users if it was left
   * open.
   *
   * @throws IOException if another process holds it; if it, or a file of a member in it, is a
   *     symbolic link or belongs to another user; if others may write in it and it holds things
   *     that are not a member's. The message says what to do
   */
  static StateDirectory hold(Path path) throws IOException {
    try {
      secure(path);
      return lock(path);
    } catch (FileSystemException refused) {
      throw unwritable(path, refused);
    }
  }

  private static StateDirectory lock(Path path) throws IOException {
    Path file = path.resolve(LOCK);
    FileChannel channel =
        FileChannel.open(
            file,
            Set.of(
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.CREATE,
                LinkOption.NOFOLLOW_LINKS),
            ofNewFile(file));
    boolean free;
    String before;
    boolean voteFileMade;
    try {
      free = isLocked(channel, LOCKED_POSITION);
      before = readText(channel);
      voteFileMade = !before.isEmpty() && !before.contains(NOTHING_MADE);
      if (free) {
        writeText(channel, voteFileMade ? holder() : holder() + "\n" + NOTHING_MADE);
      }
    } catch (IOException unusable) {
      channel.close();
      throw unwritable(path, unusable);
    }
    if (!free) {
      channel.close();
      // The holder may not have come to write its number yet.
      throw inUse(path, before.lines().findFirst().orElse("another process"));
    }
    return new StateDirectory(path, channel, voteFileMade);
  }

  /**
   * Locks a byte of a file, which keeps other processes out, and other class loaders of this one,
   * until the channel is closed; false if another one has it. The byte lies beyond what others
   * read, since locks are mandatory on some systems.
   */
  static boolean isLocked(FileChannel channel, long position) throws IOException {
    try {
      return channel.tryLock(position, 1, false) != null;
    } catch (OverlappingFileLockException heldByThisProcess) {
      return false;
    }
  }

  private static String holder() {
    return "process " + ProcessHandle.current().pid();
  }

  private static void writeText(FileChannel channel, String text) throws IOException {
    String padded = text + "\n".repeat(TEXT_SIZE - text.length());
    channel.write(ByteBuffer.wrap(padded.getBytes(StandardCharsets.US_ASCII)), 0);
  }

  private static String readText(FileChannel channel) throws IOException {
    ByteBuffer text = ByteBuffer.allocate(TEXT_SIZE);
    channel.read(text, 0);
    return new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII).strip();
  }

  /** What two paths to the same directory have in common. */
  static Object identify(Path directory) throws IOException {
    requireNoLink("state directory", directory);
    Object key = Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
    return key == null ? directory.toRealPath() : key;
  }

  static IOException inUse(Path directory, String holder) {
    return new IOException(
        "state directory '%s' is in use by %s; stop that one or choose another directory"
            .formatted(directory, holder));
  }

  private static IOException unwritable(Path directory, IOException refused) {
    return new IOException(
        "state directory '%s' cannot be written (%s); see to the disk and to its permissions, or choose a directory that this process may write"
            .formatted(directory, refused),
        refused);
  }

  boolean wasVoteFileMade() {
    return voteFileMade;
  }

  /**
   * Remembers, durably, that a vote file was made: from now on it is missed if it vanishes. Its
   * name is durable first.
   */
  void rememberVoteFile() throws IOException {
    if (voteFileMade) {
      return;
    }
    try {
      force(path);
      writeText(lock, holder());
      lock.force(true);
      voteFileMade = true;
    } catch (IOException refused) {
      throw unwritable(path, refused);
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }

  // ---- directories whose entries survive a crash of the machine

  /**
   * Makes a state directory, for this user alone, and those above it, and forces each new entry.
   *
   * @throws IOException if it cannot be made; the message says what to do
   */
  static Path make(Path directory) throws IOException {
    try {
      make(directory, OWN_DIRECTORY);
      return directory;
    } catch (IOException cannotBeMade) {
      throw new IOException(
          "state directory '%s' cannot be made (%s); choose one that this process may make and write"
              .formatted(directory, cannotBeMade),
          cannotBeMade);
    }
  }

  private static void make(Path directory, Set<PosixFilePermission> permissions)
      throws IOException {
    Path parent = directory.getParent();
    if (Files.isDirectory(directory) || parent == null) {
      return;
    }
    make(parent, PARENT);
    try {
      Files.createDirectory(directory, attributes(directory, permissions));
    } catch (FileAlreadyExistsException exists) {
      // Another process may have been faster.
      if (!Files.isDirectory(directory)) {
        throw exists;
      }
    }
    force(parent);
  }

  /**
   * Makes the names in a directory durable: those of files that were made in it or renamed. Where a
   * directory cannot be opened as a file, as on Windows, the file system takes care itself.
   */
  private static void force(Path directory) throws IOException {
    if (isPosix(directory)) {
      try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  // ---- who may read and write

  static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  static FileAttribute<?>[] ofNewFile(Path file) {
    return attributes(file, OWN_FILE);
  }

  private static FileAttribute<?>[] attributes(Path path, Set<PosixFilePermission> permissions) {
    return isPosix(path)
        ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)}
        : new FileAttribute<?>[0];
  }

  private static void secure(Path directory) throws IOException {
    for (String name : FILES) {
      requireNoLink("file", directory.resolve(name));
    }
    if (!isPosix(directory)) {
      return;
    }
    UserPrincipal self = owner(directory);
    PosixFileAttributes found = read(directory);
    boolean own = found.owner().equals(self);
    // The administrator can do everything in any case, and lends directories to groups, as volumes.
    if (!own && !Set.of("root", "0").contains(found.owner().getName())) {
      throw foreign("state directory", directory, found.owner(), self);
    }
    if (own && holdsNothingElse(directory)) {
      restrict(directory, found, OWN_DIRECTORY);
    } else if (mayBeWrittenByOthers(found.permissions(), own)) {
      throw new IOException(
          "state directory '%s' may be written by other users (%s); expected this user's alone; take their permission away, or name a directory below it, which is then made for this user"
              .formatted(directory, PosixFilePermissions.toString(found.permissions())));
    }
    for (String name : FILES) {
      secureFile(directory.resolve(name), self);
    }
  }

  private static void requireNoLink(String what, Path path) throws IOException {
    if (Files.isSymbolicLink(path)) {
      throw new IOException(
          "%s '%s' is a symbolic link to '%s'; expected none, since a user that can change it could give the member another record; name the state directory itself"
              .formatted(what, path, Files.readSymbolicLink(path)));
    }
  }

  /** The user whose files this process makes, as this file system tells users apart. */
  private static UserPrincipal owner(Path directory) throws IOException {
    // The JDK's own names for such files need its secure random numbers, which take 15 ms to load.
    Path probe = Files.createFile(directory.resolve(PROBE + SystemPlatform.INSTANCE.nanoTime()));
    try {
      return Files.getOwner(probe, LinkOption.NOFOLLOW_LINKS);
    } finally {
      Files.delete(probe);
    }
  }

  private static boolean mayBeWrittenByOthers(Set<PosixFilePermission> permissions, boolean own) {
    return permissions.contains(PosixFilePermission.OTHERS_WRITE)
        || (own && permissions.contains(PosixFilePermission.GROUP_WRITE));
  }

  /** So that no permission is taken from a directory that serves other ends as well. */
  private static boolean holdsNothingElse(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .map(entry -> entry.getFileName().toString())
          .allMatch(name -> FILES.contains(name) || name.startsWith(PROBE));
    }
  }

  private static void secureFile(Path file, UserPrincipal self) throws IOException {
    if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    PosixFileAttributes found = read(file);
    if (!found.owner().equals(self)) {
      throw foreign("file", file, found.owner(), self);
    }
    if (found.isRegularFile()) {
      restrict(file, found, OWN_FILE);
    }
  }

  private static PosixFileAttributes read(Path path) throws IOException {
    return Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
  }

  private static void restrict(
      Path path, PosixFileAttributes found, Set<PosixFilePermission> wanted) {
    try {
      if (!found.permissions().equals(wanted)) {
        Files.setPosixFilePermissions(path, wanted);
      }
    } catch (IOException notKept) {
      MemberLog.ofNobody()
          .warning(
              "'%s' may be open to other users: its permissions cannot be set (%s); expected a file system that keeps them"
                  .formatted(path, notKept));
    }
  }

  private static IOException foreign(
      String what, Path path, UserPrincipal owner, UserPrincipal self) {
    return new IOException(
        "%s '%s' belongs to user '%s', and this process runs as '%s'; run it as that user, or choose another state directory"
            .formatted(what, path, owner.getName(), self.getName()));
  }
}
