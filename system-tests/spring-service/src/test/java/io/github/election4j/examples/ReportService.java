/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import jakarta.servlet.http.HttpServletResponse;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The application around the starter. Its startup, its job and its slow request each call the
 * test's {@link Backend}, so the test sees when they begin and decides when and how they end.
 */
@RestController
@SpringBootApplication(proxyBeanMethods = false)
class ReportService {

  private final Election election;
  private final Environment settings;
  private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();

  ReportService(Election election, Environment settings) {
    this.election = election;
    this.settings = settings;
  }

  public static void main(String[] arguments) {
    Thread.ofPlatform().daemon().start(ReportService::haltWhenOrphaned);
    SpringApplication.run(ReportService.class, arguments);
  }

  /** Standard input ends when the test's process does, even if that is killed. */
  private static void haltWhenOrphaned() {
    try {
      System.in.readAllBytes();
    } catch (IOException closed) {
      closed.printStackTrace();
    }
    Runtime.getRuntime().halt(1);
  }

  @Bean
  ApplicationRunner warmUp() {
    return arguments -> call(Backend.Kind.STARTUP, 0);
  }

  @Bean
  Reports reports() {
    return term -> call(Backend.Kind.JOB, term);
  }

  /**
   * Spring waits 30 s for its scheduler, and with virtual threads not at all for a cron job.
   * Without that wait, only the starter protects a run.
   */
  @Bean
  static DefaultLifecycleProcessor lifecycleProcessor() {
    DefaultLifecycleProcessor processor = new DefaultLifecycleProcessor();
    processor.setTimeoutPerShutdownPhase(Duration.ofMinutes(1).toMillis());
    processor.setTimeoutForShutdownPhase(ExecutorConfigurationSupport.DEFAULT_PHASE, 1);
    return processor;
  }

  /** Stands for a connection pool, which ends the calls in progress when Spring destroys it. */
  @Bean
  @Lazy(false)
  @DependsOn("election")
  DisposableBean pool() {
    return () -> {
      for (SocketChannel connection : connections) {
        connection.close();
      }
    };
  }

  @PostMapping("/slow")
  void slow(HttpServletResponse response) throws IOException {
    call(Backend.Kind.REQUEST, 0);
    // Tomcat's graceful shutdown waits for this method, but not for a response that is sent later.
    response.setContentLength(0);
    response.flushBuffer();
  }

  @PostMapping("/resign")
  String resign() throws InterruptedException, TimeoutException {
    return election.resign(Duration.ofMinutes(1)).id();
  }

  @PostMapping("/transfer/{id}")
  void transfer(@PathVariable("id") String id) throws InterruptedException, TimeoutException {
    election.transferTo(id, Duration.ofMinutes(1));
  }

  /** An interrupt closes the channel and ends the call, on a platform thread too. */
  private void call(Backend.Kind kind, long term) throws IOException {
    int port = settings.getRequiredProperty("backend.port", Integer.class);
    SocketChannel connection =
        SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    connections.add(connection);
    try (connection) {
      connection.setOption(StandardSocketOptions.TCP_NODELAY, true);
      DataOutputStream out = new DataOutputStream(Channels.newOutputStream(connection));
      out.writeUTF(kind.name());
      out.writeUTF(settings.getRequiredProperty("election.id"));
      out.writeLong(term);
      out.writeBoolean(Thread.currentThread().isVirtual());
      if (Channels.newInputStream(connection).read() != Backend.SUCCESS) {
        throw new IOException(Backend.FAILURE);
      }
      out.write(Backend.SUCCESS);
    } finally {
      connections.remove(connection);
    }
  }
}
