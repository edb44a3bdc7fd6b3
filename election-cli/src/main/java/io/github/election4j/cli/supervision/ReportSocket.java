/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import io.github.election4j.cli.process.HostSystem;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The connection from a supervisor to its member: a Unix domain socket in a directory that no other
 * user can access. The socket file and the directory are deleted as soon as the supervisor has
 * connected.
 */
record ReportSocket(ServerSocketChannel server, Path path) implements Closeable {

  /** A directory that is writable even in containers with a read-only root file system. */
  private static final String SHARED_MEMORY = "/dev/shm";

  static ReportSocket open() throws IOException {
    Set<String> places = new LinkedHashSet<>(List.of(System.getProperty("java.io.tmpdir")));
    Optional.ofNullable(System.getenv("TMPDIR"))
        .filter(place -> HostSystem.CURRENT != HostSystem.WINDOWS)
        .ifPresent(places::add);
    HostSystem.CURRENT.unixPath(SHARED_MEMORY).map(Path::toString).ifPresent(places::add);
    IOException nowhere =
        new IOException(
            "cannot create a socket in any of %s; make one of these directories writable"
                .formatted(places));
    for (String place : places) {
      ServerSocketChannel server = openServer();
      try {
        Path path = Files.createTempDirectory(Path.of(place), "election-").resolve("reports");
        ReportSocket socket = new ReportSocket(server, path);
        try {
          socket.server.bind(UnixDomainSocketAddress.of(path), 1);
          return socket;
        } catch (IOException impossible) {
          socket.close();
          throw impossible;
        }
      } catch (IOException notHere) {
        server.close();
        nowhere.addSuppressed(notHere);
      }
    }
    throw nowhere;
  }

  private static ServerSocketChannel openServer() throws IOException {
    try {
      return ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    } catch (UnsupportedOperationException missing) {
      throw new IOException(
          "this system has no Unix domain sockets; on Windows they require Windows 10 version 1803,"
              + " Server 2019 or later",
          missing);
    }
  }

  /**
   * Waits for the supervisor to connect, and then closes the server socket so that no other process
   * can connect.
   */
  InputStream accept() throws IOException {
    SocketChannel supervisor = server.accept();
    close();
    return Channels.newInputStream(supervisor);
  }

  static OutputStream connect(Path path) throws IOException {
    SocketChannel member = SocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      member.connect(UnixDomainSocketAddress.of(path));
      return Channels.newOutputStream(member);
    } catch (IOException memberIsGone) {
      member.close();
      throw memberIsGone;
    } finally {
      // Both the supervisor and the member delete the socket file, because either process may have
      // been killed.
      delete(path);
    }
  }

  /** Closes and deletes the socket, which also makes a blocked {@link #accept} fail. Idempotent. */
  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException nothingToBeDone) {
      // Ignore the failure, because the socket is no longer needed.
    }
    delete(path);
  }

  private static void delete(Path path) {
    try {
      Files.deleteIfExists(path);
      Files.deleteIfExists(path.getParent());
    } catch (IOException leftBehind) {
      // Ignore the failure, because the operating system eventually cleans its temporary directory.
    }
  }
}
