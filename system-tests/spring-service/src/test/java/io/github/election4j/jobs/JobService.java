/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jobs;

import io.github.election4j.ScheduledRun;
import io.github.election4j.spring.ElectionAutoConfiguration;
import io.github.election4j.spring.LeaderScheduled;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** A service with one transactional job and no web server. It prints each step after "> ". */
@EnableTransactionManagement
@ImportAutoConfiguration(ElectionAutoConfiguration.class)
public class JobService {

  private static final CompletableFuture<Thread> MAIN = new CompletableFuture<>();

  public static void main(String[] arguments) {
    MAIN.complete(Thread.currentThread());
    SpringApplication application = new SpringApplication(JobService.class);
    application.setWebApplicationType(WebApplicationType.NONE);
    application.run(arguments);
  }

  private static void print(String step) {
    System.out.println("> " + step);
  }

  @Bean
  Jobs jobs() {
    return new Jobs();
  }

  @Bean
  Transactions transactions() {
    return new Transactions();
  }

  static class Jobs {

    @Transactional(rollbackFor = Exception.class)
    @LeaderScheduled(initialDelay = 0)
    void report(ScheduledRun run) throws InterruptedException {
      MAIN.join().join();
      // A JVM that nothing keeps running would begin its shutdown in this time.
      awaitHandOver(run, Duration.ofMillis(500));
      print("AOT " + AotDetector.useGeneratedArtifacts() + ", shutdown " + run.isHandingOver());
      awaitHandOver(run, Duration.ofMinutes(1));
      print("valid " + run.isValid());
      if (Boolean.getBoolean("endless")) {
        new CountDownLatch(1).await();
      }
    }

    private static void awaitHandOver(ScheduledRun run, Duration timeout) {
      long start = System.nanoTime();
      while (!run.isHandingOver() && System.nanoTime() - start < timeout.toNanos()) {
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  static class Transactions extends AbstractPlatformTransactionManager implements DisposableBean {

    @Override
    protected Object doGetTransaction() {
      return new Object();
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
      print("begin");
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
      print("commit");
    }

    @Override
    protected void doRollback(DefaultTransactionStatus status) {
      print("rollback");
    }

    @Override
    public void destroy() {
      print("destroyed");
    }
  }
}
