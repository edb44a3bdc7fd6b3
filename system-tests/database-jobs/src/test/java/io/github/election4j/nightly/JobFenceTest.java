/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.examples.postgresql.Server;
import io.github.election4j.testkit.Await;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;

@DisplayName("The manual's fence for Spring")
class JobFenceTest {
  private static final String JOB = NightlyReport.NAME;

  @AutoClose private static Server server;

  @AutoClose private ReportDatabase database;

  @AutoClose
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();

  private DataSource source;
  private JobFence fence;
  private TransactionTemplate transactions;

  @EnableTransactionManagement
  static class Proxies {}

  @BeforeAll
  static void startServer(@TempDir Path folder) throws IOException {
    server = new Server(folder);
  }

  @BeforeEach
  void createFence() throws SQLException {
    database = new ReportDatabase(server);
    source = new DriverManagerDataSource(database.url);
    JdbcTransactionManager manager = new JdbcTransactionManager(source);
    context.register(Proxies.class);
    // The fence must work although the application's transaction manager has another data source.
    context.registerBean(
        JdbcTransactionManager.class,
        () -> new JdbcTransactionManager(new DriverManagerDataSource(database.url)));
    context.registerBean(JobFence.class, () -> new JobFence(new JdbcTemplate(source)));
    context.refresh();
    fence = context.getBean(JobFence.class);
    transactions = new TransactionTemplate(manager);
  }

  private void acquire(String job, long term) {
    transactions.executeWithoutResult(status -> fence.acquire(job, term));
  }

  private long storedTerm() {
    return database.jdbc.queryForObject("SELECT term FROM fence WHERE job = ?", Long.class, JOB);
  }

  @Test
  @DisplayName(
      "The fence accepts an equal or higher term, and refuses a lower term or an unknown job")
  void terms() {
    acquire(JOB, 7);
    acquire(JOB, 7);
    acquire(JOB, 8);
    assertThrows(IllegalStateException.class, () -> acquire(JOB, 7));
    assertThrows(IllegalStateException.class, () -> acquire("misspelt", 9));
    assertEquals(8, storedTerm());
  }

  @Test
  @DisplayName("The fence refuses to run outside a transaction")
  void needsTransaction() {
    assertThrows(IllegalStateException.class, () -> fence.acquire(JOB, 7));
    assertEquals(0, storedTerm());
  }

  @Test
  @DisplayName("The fence refuses a transaction on another data source")
  void otherDataSource() {
    transactions = new TransactionTemplate(context.getBean(JdbcTransactionManager.class));
    assertThrows(IllegalStateException.class, () -> acquire(JOB, 7));
    assertEquals(0, storedTerm());
  }

  @Test
  @DisplayName("The fence refuses a transaction on another data source even after a query")
  void otherDataSourceAfterQuery() {
    transactions = new TransactionTemplate(context.getBean(JdbcTransactionManager.class));
    Consumer<TransactionStatus> readFirst =
        status -> {
          new JdbcTemplate(source).execute("SELECT 1");
          fence.acquire(JOB, 7);
        };
    assertThrows(IllegalStateException.class, () -> transactions.executeWithoutResult(readFirst));
    assertEquals(0, storedTerm());
  }

  @Test
  @DisplayName("The fence joins a transaction behind a TransactionAwareDataSourceProxy")
  void transactionAwareProxy() {
    DataSource proxy = new TransactionAwareDataSourceProxy(source);
    fence = new JobFence(new JdbcTemplate(proxy));
    transactions = new TransactionTemplate(new JdbcTransactionManager(proxy));
    acquire(JOB, 7);
    transactions.executeWithoutResult(status -> {
      fence.acquire(JOB, 8);
      status.setRollbackOnly();
    });
    assertEquals(7, storedTerm());
  }

  @Test
  @DisplayName("The fence refuses a JPA transaction whose connection it cannot share")
  void handMadeFactory() {
    LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
    factory.setPackagesToScan(Line.class.getPackageName());
    factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    factory.getJpaPropertyMap().put("hibernate.connection.datasource", source);
    factory.afterPropertiesSet();
    try (EntityManagerFactory entities = factory.getObject()) {
      transactions = new TransactionTemplate(new JpaTransactionManager(entities));
      assertThrows(IllegalStateException.class, () -> acquire(JOB, 7));
    }
    assertEquals(0, storedTerm());
  }

  @Test
  @DisplayName("The timeout also rolls back a healthy transaction that sends no statement")
  void idleTransaction() {
    String unlocked = "SELECT job FROM fence WHERE job = ? FOR UPDATE SKIP LOCKED";
    Consumer<TransactionStatus> idle =
        status -> {
          fence.acquire(JOB, 7);
          Await.until(
              "the server releases the lock",
              () -> !database.jdbc.queryForList(unlocked, JOB).isEmpty());
        };
    assertThrows(RuntimeException.class, () -> transactions.executeWithoutResult(idle));
    assertEquals(0, storedTerm());
  }
}
