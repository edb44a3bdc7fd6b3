/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ScheduledRun;
import io.github.election4j.examples.postgresql.Server;
import io.github.election4j.spring.ElectionAutoConfiguration;
import io.github.election4j.spring.LeaderScheduled;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import jakarta.ejb.TransactionAttribute;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.NameMatchTransactionAttributeSource;
import org.springframework.util.ClassUtils;

/**
 * Each test runs a service with a real member, and closes its context as SIGTERM does. No class
 * here is a component, because the replicas of {@link DatabaseJobsTest} scan this package.
 */
@DisplayName("The transactions of a run that a shutdown cuts short, on PostgreSQL")
class RollbackTest {
  private static final int DEBIT = 1;
  private static final int PROGRESS = 2;

  /** With this grace period, the shutdown interrupts a run almost at once. */
  private static final String SHORT_GRACE = "election.task-grace=100ms";

  /** With this grace period, a run ends before its interrupt. */
  private static final String LONG_GRACE = "election.task-grace=10m";

  @AutoClose private static Server server;

  @AutoClose private ReportDatabase database;
  @TempDir private Path folder;

  private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();
  private final CountDownLatch debited = new CountDownLatch(1);
  private DataSource source;

  interface Step {
    void run() throws Exception;
  }

  /** What a job does. It gets the beans of its service. */
  interface Work {
    void run(ScheduledRun run, Bank bank, Election election) throws Exception;
  }

  /** A service that jobs call. Each method runs a step with one kind of transaction. */
  static class Bank {
    @Transactional
    void required(Step step) throws Exception {
      step.run();
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    void separate(Step step) throws Exception {
      step.run();
    }

    @Transactional(propagation = Propagation.NESTED)
    void nested(Step step) throws Exception {
      step.run();
    }

    @Transactional(noRollbackFor = Exception.class)
    void committing(Step step) throws Exception {
      step.run();
    }
  }

  static class Job {
    @Autowired private Work work;
    @Autowired private Bank bank;
    @Autowired private Election election;

    void work(ScheduledRun run) throws Exception {
      work.run(run, bank, election);
    }
  }

  static class PlainJob extends Job {
    @LeaderScheduled(initialDelay = 0)
    void run(ScheduledRun run) throws Exception {
      work(run);
    }
  }

  static class SpringJob extends Job {
    @LeaderScheduled(initialDelay = 0)
    @Transactional
    void run(ScheduledRun run) throws Exception {
      work(run);
    }
  }

  static class JtaJob extends Job {
    @LeaderScheduled(initialDelay = 0)
    @jakarta.transaction.Transactional
    void run(ScheduledRun run) throws Exception {
      work(run);
    }
  }

  /** Throws checked exceptions without declaring them, as with Kotlin or Lombok. */
  static class SneakyJob extends Job {
    @LeaderScheduled(initialDelay = 0)
    @Transactional
    void run(ScheduledRun run) {
      this.<RuntimeException>workUndeclared(run);
    }

    @SuppressWarnings("unchecked") // The cast hides the exception from the compiler.
    private <T extends Exception> void workUndeclared(ScheduledRun run) throws T {
      try {
        work(run);
      } catch (Exception checked) {
        throw (T) checked;
      }
    }
  }

  static class EjbJob extends Job {
    @LeaderScheduled(initialDelay = 0)
    @TransactionAttribute
    public void run(ScheduledRun run) throws Exception {
      work(run);
    }
  }

  static class AttributesByName extends NameMatchTransactionAttributeSource {
    private static final long serialVersionUID = 1;

    AttributesByName() {
      setNameMap(Map.of("run", new DefaultTransactionAttribute()));
    }
  }

  @EnableTransactionManagement
  static class Proxies {}

  @ImportAutoConfiguration(ElectionAutoConfiguration.class)
  static class Starter {}

  /** The ways to start a service. */
  enum Layout {
    USUAL,
    LAZY,
    /** The service is a child of a context that has the election and its own transactions. */
    TWO_CONTEXTS
  }

  @BeforeAll
  static void startServer(@TempDir Path folder) throws IOException {
    server = new Server(folder);
  }

  @BeforeEach
  void createDatabase() throws SQLException {
    database = new ReportDatabase(server);
    source = new DriverManagerDataSource(database.url);
  }

  @AfterEach
  void closeContexts() {
    contexts.reversed().forEach(ConfigurableApplicationContext::close);
  }

  // ---- what rolls back

  @Test
  @DisplayName("An interrupt rolls back the transaction of a service that the job calls")
  void calledService() {
    start(PlainJob.class, SHORT_GRACE, (run, bank, election) -> bank.required(this::debitAndWait));

    assertRowsAfterShutdown();
  }

  @Test
  @DisplayName("An interrupt also rolls back if it arrives as an IOException")
  void interruptedIo() {
    Step blockedInIo =
        () -> {
          try {
            debitAndWait();
          } catch (InterruptedException interrupted) {
            throw new InterruptedIOException(interrupted.toString());
          }
        };
    start(PlainJob.class, SHORT_GRACE, (run, bank, election) -> bank.required(blockedInIo));

    assertRowsAfterShutdown();
  }

  @Test
  @DisplayName("An interrupt rolls back the transaction of a task")
  void task() {
    start(
        PlainJob.class,
        LONG_GRACE,
        (run, bank, election) ->
            election.whileLeader(leadership -> bank.required(this::debitAndWait)));

    assertRowsAfterShutdown();
  }

  static Stream<Arguments> annotations() {
    return Stream.of(SpringJob.class, JtaJob.class, SneakyJob.class)
        .flatMap(job -> Stream.of(Layout.values()).map(layout -> Arguments.of(job, layout)));
  }

  @ParameterizedTest
  @MethodSource("annotations")
  @DisplayName(
      "An interrupt rolls back the job's own transaction, with either annotation, even if the job"
          + " does not declare the exception")
  void ownTransaction(Class<?> job, Layout layout) {
    start(layout, job, SHORT_GRACE, (run, bank, election) -> debitAndWait());

    assertRowsAfterShutdown();
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("A checked exception rolls back after isHandingOver() has returned true")
  void toldOfHandOver(Layout layout) {
    start(
        layout,
        SpringJob.class,
        LONG_GRACE,
        (run, bank, election) -> {
          debitAndAwaitHandOver(run);
          throw new TimeoutException();
        });

    assertRowsAfterShutdown();
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("The job's own InterruptedException rolls back after isLeader() has returned false")
  void noLongerLeader(Layout layout) {
    start(
        layout,
        SpringJob.class,
        LONG_GRACE,
        (run, bank, election) -> {
          debit();
          Await.until("the leadership has ended", () -> !election.isLeader());
          throw new InterruptedException();
        });

    assertRowsAfterShutdown();
  }

  @Test
  @DisplayName("A joined method's exception rolls back if it escapes from the whole transaction")
  void escapesFromJoinedMethod() {
    start(
        SpringJob.class,
        LONG_GRACE,
        (run, bank, election) -> {
          debitAndAwaitHandOver(run);
          bank.required(RollbackTest::fail);
        });

    assertRowsAfterShutdown();
  }

  @Test
  @DisplayName("A joined method's InterruptedException rolls back even if the job catches it")
  void interruptInJoinedMethod() {
    start(
        SpringJob.class,
        SHORT_GRACE,
        (run, bank, election) ->
            assertThrows(InterruptedException.class, () -> bank.required(this::debitAndWait)));

    assertRowsAfterShutdown();
  }

  @Test
  @DisplayName("A nested transaction rolls back to its savepoint, and the job saves its progress")
  void savepoint() {
    start(
        SpringJob.class,
        LONG_GRACE,
        (run, bank, election) -> {
          Step cutShort =
              () -> {
                debitAndAwaitHandOver(run);
                fail();
              };
          assertThrows(IOException.class, () -> bank.nested(cutShort));
          insert(PROGRESS);
        });

    assertRowsAfterShutdown(PROGRESS);
  }

  // ---- what commits

  @Test
  @DisplayName(
      "A job saves its progress in a hand-over, though it handles a joined method's exception")
  void checkpoint() {
    start(
        PlainJob.class,
        LONG_GRACE,
        (run, bank, election) -> {
          debitAndAwaitHandOver(run);
          bank.required(() -> {
            assertThrows(IOException.class, () -> bank.required(RollbackTest::fail));
            insert(PROGRESS);
          });
        });

    assertRowsAfterShutdown(DEBIT, PROGRESS);
  }

  @Test
  @DisplayName("An interrupted job records its failure in a separate transaction")
  void recordOfFailure() {
    start(
        SpringJob.class,
        SHORT_GRACE,
        (run, bank, election) -> {
          try {
            debitAndWait();
          } finally {
            bank.separate(() -> insert(PROGRESS));
          }
        });

    assertRowsAfterShutdown(PROGRESS);
  }

  @Test
  @DisplayName("A method with noRollbackFor commits after an interrupt")
  void noRollbackFor() {
    start(
        PlainJob.class, SHORT_GRACE, (run, bank, election) -> bank.committing(this::debitAndWait));

    assertRowsAfterShutdown(DEBIT);
  }

  @Test
  @DisplayName("The checked exception of a run that has its lease commits, as Spring defines")
  void healthyRun() {
    ConfigurableApplicationContext service =
        start(
            SpringJob.class,
            LONG_GRACE,
            (run, bank, election) -> {
              debit();
              fail();
            });
    Await.until("the run has failed", () -> service.getBean(Election.class).tasks().failures() > 0);

    assertRowsAfterShutdown(DEBIT);
  }

  @Test
  @DisplayName("An InterruptedException outside a run commits, as Spring defines")
  void outsideRun() {
    Bank bank = start(PlainJob.class, LONG_GRACE, (run, _, election) -> {}).getBean(Bank.class);
    Step interrupted =
        () -> {
          debit();
          throw new InterruptedException();
        };
    assertThrows(InterruptedException.class, () -> bank.required(interrupted));

    assertRowsAfterShutdown(DEBIT);
  }

  // ---- what is refused

  @Test
  @DisplayName("A job with EJB's annotation is refused")
  void ejb() {
    assertRefused(service(LONG_GRACE, EjbJob.class, Proxies.class));
  }

  @Test
  @DisplayName("A job whose transaction is declared by the name of its method is refused")
  void attributesByName() {
    assertRefused(service(LONG_GRACE, PlainJob.class, AttributesByName.class));
  }

  @Test
  @DisplayName("A job is refused if its attributes come from a parent context without the starter")
  void attributesOfParent() {
    contexts.add(new AnnotationConfigApplicationContext(Proxies.class));

    assertRefused(service(LONG_GRACE, SpringJob.class).parent(contexts.getFirst()));
  }

  private void assertRefused(SpringApplicationBuilder service) {
    Exception refusal =
        assertThrows(Exception.class, () -> run(service, (run, bank, election) -> {}));

    String cause = NestedExceptionUtils.getMostSpecificCause(refusal).toString();
    assertTrue(cause.contains("commits after a checked exception"), cause);
  }

  // ---- steps

  private void insert(int part) {
    new JdbcTemplate(source).update("INSERT INTO line (report, part) VALUES ('bank', ?)", part);
  }

  private void debit() {
    insert(DEBIT);
    debited.countDown();
  }

  private void debitAndWait() throws InterruptedException {
    debit();
    new CountDownLatch(1).await();
  }

  private void debitAndAwaitHandOver(ScheduledRun run) {
    debit();
    Await.until("the hand-over has begun", run::isHandingOver);
  }

  private static void fail() throws IOException {
    throw new IOException("not found");
  }

  // ---- the service

  private ConfigurableApplicationContext start(Class<?> job, String grace, Work work) {
    return start(Layout.USUAL, job, grace, work);
  }

  private ConfigurableApplicationContext start(
      Layout layout, Class<?> job, String grace, Work work) {
    SpringApplicationBuilder service = service(grace, job, Proxies.class);
    if (layout == Layout.TWO_CONTEXTS) {
      service.parent(run(service(grace, Proxies.class), work));
      // The child has no election of its own, so Starter alone would not enable its jobs.
      service.sources(
          ClassUtils.resolveClassName(
              "io.github.election4j.spring.LeaderScheduledAutoConfiguration", null));
    }
    return run(service.lazyInitialization(layout == Layout.LAZY), work);
  }

  /** The member is the only voter, so it keeps its lease even if the machine stalls. */
  private SpringApplicationBuilder service(String grace, Class<?>... beans) {
    return new SpringApplicationBuilder(Starter.class, Bank.class)
        .sources(beans)
        .web(WebApplicationType.NONE)
        .properties(
            grace,
            "election.close-timeout=15m",
            "election.id=a",
            "election.members=a=" + FreePorts.nextAddress(),
            "election.state=" + folder.resolve("state"),
            "election.timing=local",
            "election.rehearse=false",
            "spring.main.banner-mode=off",
            "logging.level.root=off");
  }

  private ConfigurableApplicationContext run(SpringApplicationBuilder service, Work work) {
    ApplicationContextInitializer<GenericApplicationContext> beans =
        context -> {
          context.registerBean(Work.class, () -> work);
          context.registerBean(
              JdbcTransactionManager.class, () -> new JdbcTransactionManager(source));
        };
    contexts.add(service.initializers(beans).run());
    return contexts.getLast();
  }

  /** Closes the service when the debit has been sent, and checks which rows are committed. */
  private void assertRowsAfterShutdown(Integer... parts) {
    Await.until("the debit has been sent", () -> debited.getCount() == 0);
    contexts.getFirst().close();
    Await.until("all transactions have ended", () -> sessions() == 1);

    assertEquals(List.of(parts), database.parts("bank"));
  }

  /** Each transaction has its own session, and so has {@link #database}. */
  private int sessions() {
    return database
        .jdbc
        .queryForList(
            """
            SELECT pid FROM pg_stat_activity
            WHERE datname = current_database() AND backend_type = 'client backend'
            """)
        .size();
  }
}
