/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jmx;

import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.MBeanNotificationInfo;
import javax.management.Notification;
import javax.management.NotificationBroadcasterSupport;

/** Reads the status of a member and passes admin commands to it. */
final class ElectionBean extends NotificationBroadcasterSupport implements ElectionMXBean {

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);

  private final Election election;
  private final String group;
  private final AtomicLong notifications = new AtomicLong();

  ElectionBean(Election election) {
    super(
        new MBeanNotificationInfo(
            new String[] {GAINED, LOST},
            Notification.class.getName(),
            "The member became the active leader, or lost the leadership"));
    this.election = election;
    group = election.status().group();
  }

  void notify(String type, Instant at, long term, String message) {
    Notification notification =
        new Notification(
            type,
            this,
            notifications.incrementAndGet(),
            at.toEpochMilli(),
            "%s: term %d: %s".formatted(getMember(), term, message));
    notification.setUserData(term);
    sendNotification(notification);
  }

  @Override
  public String getGroup() {
    return group;
  }

  @Override
  public String getMember() {
    return election.status().memberId();
  }

  @Override
  public String getRole() {
    return election.status().role().name();
  }

  @Override
  public long getTerm() {
    return election.status().term();
  }

  @Override
  public String getLeader() {
    return election.leader().map(Leader::id).orElse("");
  }

  @Override
  public boolean isActive() {
    return election.isLeader();
  }

  @Override
  public boolean isLive() {
    return election.health().live();
  }

  @Override
  public boolean isReady() {
    return election.health().ready();
  }

  @Override
  public boolean isEligible() {
    return election.isEligible();
  }

  @Override
  public String getHealth() {
    return election.health().detail();
  }

  @Override
  public double getLeaseRemaining() {
    return seconds(election.status().leaseRemaining());
  }

  @Override
  public double getLeaseMargin() {
    return election.status().leaseMargin().map(ElectionBean::seconds).orElse(Double.NaN);
  }

  @Override
  public double getHeartbeatInterval() {
    return seconds(election.timing().heartbeatInterval());
  }

  @Override
  public double getMinElectionTimeout() {
    return seconds(election.timing().minElectionTimeout());
  }

  @Override
  public double getMaxElectionTimeout() {
    return seconds(election.timing().maxElectionTimeout());
  }

  @Override
  public double getRpcTimeout() {
    return seconds(election.timing().rpcTimeout());
  }

  @Override
  public int getMissingVoters() {
    return election.status().missingVoters();
  }

  @Override
  public String getDiagnosis() {
    return election.status().diagnosis().orElse("");
  }

  @Override
  public String getFailure() {
    return election.status().failure().orElse("");
  }

  @Override
  public String getConfiguration() {
    return election.status().configurationId().toString();
  }

  @Override
  public List<String> getMembers() {
    return election.status().members().stream().map(Member::id).toList();
  }

  @Override
  public Map<String, Double> getCounters() {
    return election.namedCounters().byPath();
  }

  @Override
  public String resign() {
    return execute(() -> election.resign(COMMAND_TIMEOUT));
  }

  @Override
  public String transferTo(String successor) {
    return execute(() -> election.transferTo(successor, COMMAND_TIMEOUT));
  }

  private interface Command {

    Leader run() throws InterruptedException, TimeoutException;
  }

  /**
   * A console may not have this library's classes, so faults are thrown as an exception of the JDK.
   */
  private static String execute(Command command) {
    try {
      return command.run().id();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for the next leader");
    } catch (ElectionException | TimeoutException refused) {
      throw new IllegalStateException(refused.getMessage());
    }
  }

  private static double seconds(Duration time) {
    return time.toNanos() / 1e9;
  }
}
