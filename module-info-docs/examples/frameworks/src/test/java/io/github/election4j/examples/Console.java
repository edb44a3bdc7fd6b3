/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;

/** The side of an application that faces {@link RecipeContract}: standard input and output. */
final class Console {

  static final String JOB_BEGINS = "the job begins";
  static final String JOB_ENDS = "the job ends";
  static final String BEAN_DESTROYED = "the job's bean is destroyed";
  static final String ROWS = "committed rows: ";
  static final int FINISH = 1;
  static final int HAND_OVER = 2;
  static final int THROW_ERROR = 3;
  static final String DATABASE = "jdbc:h2:mem:reports;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE";

  private static final CompletableFuture<Election> member = new CompletableFuture<>();
  private static final CountDownLatch mayFinish = new CountDownLatch(1);
  private static volatile boolean throwsError;

  private Console() {}

  /** Obeys the input. The end of the input halts the JVM, so a killed test leaves no process. */
  static void listen() {
    Thread.ofPlatform().daemon().start(Console::readInput);
  }

  private static void readInput() {
    try {
      for (int command = System.in.read(); command >= 0; command = System.in.read()) {
        if (command == HAND_OVER) {
          member.join().eligible(false);
        } else {
          throwsError = command == THROW_ERROR;
          mayFinish.countDown();
        }
      }
    } catch (IOException closed) {
      closed.printStackTrace();
    }
    Runtime.getRuntime().halt(1);
  }

  static void started(Election election) {
    member.complete(election);
    System.out.println("started: eligible=" + election.isEligible());
  }

  /** Runs the transaction, and prints how many rows it has committed. */
  static void runJob(Transaction transaction) throws Exception {
    try (Connection connection = DriverManager.getConnection(DATABASE);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE IF NOT EXISTS report (id INT)");
      try {
        transaction.run();
      } finally {
        try (ResultSet rows = statement.executeQuery("SELECT count(*) FROM report")) {
          rows.next();
          System.out.println(ROWS + rows.getInt(1));
        }
      }
    }
  }

  /** Inserts a row, and waits until the job may finish, must throw, or is interrupted. */
  static void writeReport(DataSource database) throws SQLException, InterruptedException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("INSERT INTO report VALUES (1)");
    }
    System.out.println(JOB_BEGINS);
    mayFinish.await();
    if (throwsError) {
      throw new NoClassDefFoundError("thrown by the test");
    }
    System.out.println(JOB_ENDS);
  }

  interface Transaction {
    void run() throws Exception;
  }
}
