/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import io.github.election4j.cli.event.EventLine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Combines the events of all members of a group into a list of leaderships, and tracks which leader
 * each member follows.
 */
public final class LeaderHistory {

  public record Tenure(String group, String leader, long term, Instant since) {}

  /**
   * A failover, consisting of the killed leader's tenure and all subsequent tenures.
   *
   * @param endedAt when the leader was killed or when it reported losing leadership, whichever was
   *     earlier
   */
  public record Failover(Tenure before, Instant endedAt, Instant killedAt, List<Tenure> after) {

    public boolean isGood() {
      return after.size() == 1 && after.getFirst().term() > before.term();
    }

    /** Returns the time from the kill until the next leader became active. */
    public Duration gap() {
      return Duration.between(killedAt, after.getFirst().since());
    }

    /**
     * Returns the time without a leader, which is longer than {@link #gap} if the leadership had
     * ended before the kill.
     */
    public Duration withoutLeader() {
      return Duration.between(endedAt, after.getFirst().since());
    }

    public boolean endedBeforeKill() {
      return endedAt.isBefore(killedAt);
    }
  }

  private final List<Tenure> tenures = new ArrayList<>();
  private final Map<String, EventLine> lastEvents = new HashMap<>();
  private final Map<Tenure, Instant> losses = new HashMap<>();
  private Optional<Tenure> current = Optional.empty();

  void accept(EventLine event) {
    String member = event.member();
    lastEvents.put(member, event);
    switch (event.kind()) {
      case LEADERSHIP_GAINED -> {
        tenures.add(new Tenure(event.group(), member, event.term(), event.at()));
        current = Optional.of(tenures.getLast());
      }
      case LEADERSHIP_LOST -> {
        lastTenureOf(member).ifPresent(tenure -> losses.put(tenure, event.at()));
        endTenureOf(member);
      }
      case STOPPED -> endTenureOf(member);
      default -> {
        // Other events neither start nor end a leadership.
      }
    }
  }

  /**
   * Records that a member's process has ended, so that the member is no longer considered a leader
   * or follower.
   */
  void forget(String member) {
    lastEvents.remove(member);
    endTenureOf(member);
  }

  /** Returns whether a member has reported an event since the member was last started. */
  public boolean knows(String member) {
    return lastEvents.containsKey(member);
  }

  /**
   * Returns the number of running members whose role, according to their latest event, is leader or
   * follower.
   */
  public long voters() {
    return lastEvents.values().stream()
        .filter(last -> Set.of("leader", "follower").contains(last.role()))
        .count();
  }

  private void endTenureOf(String member) {
    current = current.filter(tenure -> !tenure.leader().equals(member));
  }

  public List<Tenure> tenures() {
    return List.copyOf(tenures);
  }

  public Optional<Tenure> lastTenureOf(String member) {
    return tenures.reversed().stream().filter(tenure -> tenure.leader().equals(member)).findFirst();
  }

  /** Returns the number of leaderships that have ended, for any reason. */
  public int ended() {
    return tenures.size() - (current.isPresent() ? 1 : 0);
  }

  public Failover after(Tenure before, Instant killedAt) {
    Instant lostAt = losses.getOrDefault(before, killedAt);
    return new Failover(
        before,
        lostAt.isBefore(killedAt) ? lostAt : killedAt,
        killedAt,
        tenures().subList(tenures.lastIndexOf(before) + 1, tenures.size()));
  }

  public Optional<Tenure> leaderOf(Set<String> members) {
    return current.filter(tenure -> members.stream().allMatch(member -> follows(member, tenure)));
  }

  private boolean follows(String member, Tenure tenure) {
    EventLine last = lastEvents.get(member);
    return last != null
        && last.term() == tenure.term()
        && last.leader().equals(Optional.of(tenure.leader()));
  }
}
