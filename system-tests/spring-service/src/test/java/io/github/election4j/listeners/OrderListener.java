/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.listeners;

import io.github.election4j.Election;
import io.github.election4j.OnFailure;
import java.util.concurrent.CountDownLatch;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.JmsListenerEndpointRegistry;

/** The manual's recipe for a listener that runs on the leader only. */
class OrderListener {

  final ApplicationContext context;
  private final Election election;
  private final Store store;

  OrderListener(ApplicationContext context, Election election, Store store) {
    this.context = context;
    this.election = election;
    this.store = store;
  }

  @EventListener(ApplicationStartedEvent.class)
  void listenWhileLeader() {
    election.whileLeader(
        leadership -> {
          try {
            container().start();
            new CountDownLatch(1).await();
          } finally {
            container().stop();
          }
        },
        OnFailure.retry());
  }

  @JmsListener(id = "orders", destination = "orders")
  void receive(String order) throws Exception {
    if (!election.runJobIfLeader("orders", job -> store.book(order, job.term()))) {
      container().stop(() -> {}); // or the retries would run out, and drop the message
      if (election.isLeader()) { // elected just now
        container().start();
      }
      throw new IllegalStateException("Left for the leader");
    }
  }

  SmartLifecycle container() {
    return context.getBean(JmsListenerEndpointRegistry.class).getListenerContainer("orders");
  }
}
