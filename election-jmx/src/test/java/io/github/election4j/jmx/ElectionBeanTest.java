/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Leader;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.Notification;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The MXBean of a member")
class ElectionBeanTest {

  private static final Duration BOUND = Duration.ofSeconds(20);
  private static final String GROUP = "orders:eu";

  private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
  private final InMemoryCluster cluster =
      InMemoryCluster.builder().members(3).each(ElectionBeanTest::describe).start();
  private final List<Notification> notifications = new CopyOnWriteArrayList<>();

  /**
   * A stall of the process for 2 s reaches neither the lease nor a timeout. The first election is
   * still immediate, because founders that have all answered campaign at once.
   */
  private static void describe(String id, ElectionBuilder builder) {
    builder
        .group(GROUP)
        .heartbeatInterval(Duration.ofMillis(150))
        .electionTimeout(Duration.ofSeconds(6), Duration.ofMillis(6_500))
        .rpcTimeout(Duration.ofSeconds(6))
        .taskGrace(BOUND);
  }

  @BeforeEach
  void awaitBeans() throws Exception {
    cluster.awaitLeader(BOUND);
    Await.until("all beans are registered", () -> names().size() == 3);
  }

  @AfterEach
  void nothingIsLeft() throws Exception {
    cluster.close();
    assertEquals(Set.of(), names());
  }

  private Set<ObjectName> names() {
    try {
      return server.queryNames(new ObjectName("io.github.election4j:type=Election,*"), null);
    } catch (Exception malformed) {
      throw new IllegalStateException(malformed);
    }
  }

  private static ObjectName name(String member) throws Exception {
    return new ObjectName(
        "io.github.election4j:type=Election,group=\"orders:eu\",member=" + member);
  }

  private ElectionMXBean bean(String member) throws Exception {
    return JMX.newMXBeanProxy(server, name(member), ElectionMXBean.class);
  }

  @Test
  @DisplayName("The attributes of a member's MXBean match the member's status")
  void attributes() throws Exception {
    Leader leader = cluster.awaitLeader(BOUND);
    ElectionMXBean bean = bean(leader.id());
    ElectionStatus status = cluster.member(leader.id()).status();

    assertEquals(GROUP, bean.getGroup());
    assertEquals(leader.id(), bean.getMember());
    assertEquals(status.role().name(), bean.getRole());
    assertEquals(status.term(), bean.getTerm());
    assertEquals(leader.id(), bean.getLeader());
    assertTrue(bean.isActive());
    assertTrue(bean.getLeaseRemaining() > 0);
    assertEquals(
        List.of(0.15, 6.0, 6.5, 6.0),
        List.of(
            bean.getHeartbeatInterval(),
            bean.getMinElectionTimeout(),
            bean.getMaxElectionTimeout(),
            bean.getRpcTimeout()));
    assertEquals(0, bean.getMissingVoters());
    assertEquals("", bean.getFailure());
    assertEquals(List.of("n1", "n2", "n3"), bean.getMembers());
    assertTrue(bean.isLive() && bean.isReady());
    assertEquals(0, bean.getCounters().get("tasks.failures"));
    // A leader is active first, and counts it then.
    Await.until(
        "the gain is counted", () -> bean.getCounters().get("leaderships.gained.NO_LEADER") == 1);
    Await.until("a leader is known", () -> bean.getCounters().get("leaderships.absence.now") == 0);
  }

  @Test
  @DisplayName("A member's MXBean reports that the member is not eligible, and why")
  void eligibility() throws Exception {
    ElectionMXBean bean = bean("n1");
    assertTrue(bean.isEligible());
    cluster.member("n1").eligible(false);
    assertEquals(false, server.getAttribute(name("n1"), "Eligible"));
    Await.until(
        "the reason is shown", () -> bean.getHealth().contains("has called eligible(false)"));
  }

  @Test
  @DisplayName(
      "The MXBean operation resign() transfers leadership, and both the old and the new leader"
          + " emit a JMX notification")
  void orders() throws Exception {
    Leader first = cluster.awaitLeader(BOUND);
    for (ObjectName name : names()) {
      server.addNotificationListener(name, (event, _) -> note(event, first), null, null);
    }
    String former = first.id();
    String next = bean(former).resign();

    Await.until("both notifications have come", () -> notifications.size() == 2);
    Notification lost = told(ElectionMXBean.LOST);
    assertEquals(name(former), lost.getSource());
    Notification gained = told(ElectionMXBean.GAINED);
    assertEquals(name(next), gained.getSource());
    assertTrue((Long) gained.getUserData() > (Long) lost.getUserData());
    ElectionMXBean successor = bean(next);
    Await.until(
        "the hand-over has ended",
        () -> isHandedOver(successor, former) || cluster.member(former).isLeader());
  }

  /** That the first leader has gained its leadership may be told as late as this. */
  private void note(Notification event, Leader first) {
    if (!event.getType().equals(ElectionMXBean.GAINED)
        || !event.getUserData().equals(first.term())) {
      notifications.add(event);
    }
  }

  /** A member that has just lost its leadership may have to be heard of before it can have it. */
  private static boolean isHandedOver(ElectionMXBean leader, String next) {
    try {
      assertEquals(next, leader.transferTo(next));
      return true;
    } catch (IllegalStateException notYet) {
      return false;
    }
  }

  private Notification told(String type) {
    return notifications.stream()
        .filter(notification -> notification.getType().equals(type))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @DisplayName(
      "A refused MXBean operation throws a plain IllegalStateException whose message states the"
          + " reason")
  void refused() throws Exception {
    String leader = cluster.awaitLeader(BOUND).id();
    String follower = leader.equals("n1") ? "n2" : "n1";
    ElectionMXBean bean = bean(follower);
    Await.until("it is ready", bean::isReady);
    IllegalStateException refused = assertThrows(IllegalStateException.class, bean::resign);
    assertTrue(refused.getMessage().contains("ask the leader"), refused::toString);
  }

  @Test
  @DisplayName(
      "A member's MXBean is unregistered when the member closes, and registered again when the"
          + " member restarts")
  void closed() throws Exception {
    cluster.stop("n1");
    assertFalse(server.isRegistered(name("n1")));
    cluster.restart("n1");
    Await.until("all beans are registered", () -> names().size() == 3);
    assertTrue(server.isRegistered(name("n1")));
  }

  @Test
  @DisplayName(
      "A second member with the same group and id registers its MXBean under a different name")
  void sameName() throws Exception {
    try (InMemoryCluster other =
        InMemoryCluster.builder().members(1).each(ElectionBeanTest::describe).start()) {
      Await.until("the fourth bean is registered", () -> names().size() == 4);
      ObjectName second = new ObjectName(name("n1") + ",instance=2");
      assertTrue(server.isRegistered(second), () -> names().toString());
      assertEquals(1, other.members().size());
    }
    assertEquals(3, names().size());
  }
}
