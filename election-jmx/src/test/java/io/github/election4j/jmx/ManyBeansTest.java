/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jmx;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.ThreadGrowth;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.NotificationListener;
import javax.management.ObjectName;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The MXBeans of many Election instances")
@Tag("thorough")
class ManyBeansTest {

  private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();

  @Test
  @DisplayName(
      "Registering MXBeans for many Election instances does not start a thread for each instance")
  void threads() throws JMException {
    ObjectName all = new ObjectName("io.github.election4j:type=Election,*");
    ThreadGrowth.assertBounded(
        ElectionBuilder::volatileVotes,
        () -> server.queryNames(all, null).size() == ThreadGrowth.ELECTIONS);
    Await.until("all are unregistered", () -> server.queryNames(all, null).isEmpty());
  }

  private static ElectionBuilder ineligible(String group) {
    return Election.builder("a")
        .group(group)
        .member("a", group)
        .transport("inmemory")
        .timing(ElectionSettings.Timing.WIDE)
        .rehearse(false)
        .volatileVotes()
        .eligible(false);
  }

  private void listenThenLead(Election election, NotificationListener listener) throws JMException {
    ObjectName name = BeanObserver.name(election.status().group(), "a", 1);
    Await.until("the bean is registered", () -> server.isRegistered(name));
    server.addNotificationListener(name, listener, null, null);
    election.eligible(true);
  }

  @Test
  @DisplayName(
      "A JMX listener that blocks does not stall its member or delay notifications from other"
          + " MXBeans")
  void blockedListeners() throws JMException {
    int count = 12;
    AtomicInteger blocked = new AtomicInteger();
    CompletableFuture<Void> released = new CompletableFuture<>();
    List<Election> elections =
        Election.startAll(IntStream.range(0, count).mapToObj(i -> ineligible("g" + i)).toList());
    try {
      for (Election election : elections) {
        listenThenLead(
            election,
            (notification, handback) -> {
              blocked.incrementAndGet();
              released.join();
            });
      }
      Await.until("all listeners block", () -> blocked.get() == count, blocked::get);
      Await.until("all lead", () -> elections.stream().allMatch(Election::isLeader));
      CompletableFuture<Void> notified = new CompletableFuture<>();
      try (Election other = ineligible("other").start()) {
        listenThenLead(other, (notification, handback) -> notified.complete(null));
        Await.until("the other bean notifies", notified::isDone);
      }
      assertFalse(server.isRegistered(BeanObserver.name("other", "a", 1)));
    } finally {
      released.complete(null);
      Election.closeAll(elections);
    }
  }
}
