/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A PostgreSQL server on loopback, with its files in a temporary folder. The system test {@code
 * database-jobs} uses it too.
 */
public final class Server implements AutoCloseable {

  /** The system property that names the folder of PostgreSQL's programs. */
  static final String BIN = "postgresql.bin";

  /** PostgreSQL refuses to run as root, so root runs it with the ids of the user nobody. */
  private static final int NOBODY = 65534;

  private final String password = UUID.randomUUID().toString();
  private final int port = FreePorts.next();
  private final Path folder;
  private final boolean root;
  private final Process process;
  private final AtomicInteger databases = new AtomicInteger();

  public Server(Path folder) throws IOException {
    this.folder = folder;
    root = Files.getAttribute(folder, "unix:uid").equals(0);
    Path secret = Files.writeString(folder.resolve("password"), password);
    if (root) {
      Files.setAttribute(folder, "unix:uid", NOBODY);
      Files.setAttribute(secret, "unix:uid", NOBODY);
    }
    Process init =
        start("initdb -D data -U test -A scram-sha-256 --pwfile=password --no-sync --no-locale");
    assertEquals(0, Programs.exitStatus(init), this::log);
    process =
        start("postgres -D data -h 127.0.0.1 -c unix_socket_directories= -c fsync=off -p " + port);
    Await.until(
        "PostgreSQL has started",
        () -> !process.isAlive() || log().contains("ready to accept connections"),
        this::log);
  }

  private Process start(String line) {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.set(0, Path.of(System.getProperty(BIN), words.getFirst()).toString());
    if (root) {
      words.addAll(
          0, List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
    }
    ProcessBuilder program = new ProcessBuilder(words).directory(folder.toFile());
    program.environment().put("LC_ALL", "C");
    return Programs.start(program, folder.resolve("log"));
  }

  /** Each worker of each database has its own role, so that a test can lock out just one. */
  static String role(String database, int worker) {
    return database + "_" + worker;
  }

  /** Returns the name of a new, empty database, with a {@link #role} for each worker. */
  public String createDatabase(int workers) throws SQLException {
    String name = "example" + databases.incrementAndGet();
    execute("CREATE DATABASE " + name);
    for (int worker = 0; worker < workers; worker++) {
      String role = role(name, worker);
      execute("CREATE ROLE %s SUPERUSER LOGIN PASSWORD '%s'".formatted(role, password));
      // The example must not inherit this level.
      execute("ALTER ROLE " + role + " SET default_transaction_isolation = serializable");
    }
    return name;
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url("postgres"));
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new SQLException(log(), e);
    }
  }

  public String url(String database) {
    return url(database, "test");
  }

  String url(String database, String role) {
    return "jdbc:postgresql://127.0.0.1:%d/%s?user=%s&password=%s"
        .formatted(port, database, role, password);
  }

  boolean hasEndedIdleTransaction(int backend) {
    return log()
        .contains("[" + backend + "] FATAL:  terminating connection due to idle-in-transaction");
  }

  String log() {
    return Programs.read(folder.resolve("log"));
  }

  @Override
  public void close() throws IOException {
    // SIGINT is PostgreSQL's fast shutdown, which does not wait for clients.
    Programs.signal(process, "INT");
    Programs.exitStatus(process);
  }
}
