/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.driver.Environment;
import io.github.election4j.core.driver.context.SerialExecutor;
import io.github.election4j.core.driver.peers.RequestLimiter.Permit;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.platform.ManualPlatform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The limit on concurrent campaigns in a process")
class RequestLimiterTest {

  private static final Set<String> PEERS = Set.of("b:1", "c:1");
  private static final Duration EXPIRY = Duration.ofSeconds(4);

  private final ManualPlatform platform = new ManualPlatform();
  private final Environment environment = Environment.start(platform);
  private final int maxPermits = environment.campaigns().maxPermits();
  private final AtomicInteger sent = new AtomicInteger();

  @AfterEach
  void end() {
    environment.scheduler().shutdown();
  }

  private Permit newPermit(BooleanSupplier sendPreVotes) {
    SerialExecutor executor =
        new SerialExecutor(environment.scheduler(), MemberLog.withoutMember());
    return environment.campaigns().newPermit(executor, sendPreVotes);
  }

  private List<Permit> requested(int count) {
    List<Permit> permits =
        Stream.generate(() -> newPermit(() -> sent.incrementAndGet() > 0)).limit(count).toList();
    permits.forEach(permit -> permit.request(PEERS, true, EXPIRY));
    return permits;
  }

  @Test
  @DisplayName(
      "A campaign that requested a permit from RequestLimiter several times sends its pre-votes"
          + " only once")
  void permits() {
    List<Permit> permits = requested(maxPermits + 1);
    Permit last = permits.getLast();
    last.request(PEERS, true, EXPIRY);
    assertEquals(maxPermits, sent.get());
    assertFalse(last.isHeld());

    permits.getFirst().onElectionOver();
    assertFalse(permits.getFirst().isHeld());
    assertTrue(last.isHeld());
    last.release();
    assertEquals(maxPermits + 1, sent.get());
  }

  @Test
  @DisplayName(
      "A campaign that throws an exception does not prevent other campaigns from sending"
          + " their pre-votes")
  void fault() {
    newPermit(
            () -> {
              throw new IllegalStateException("on purpose");
            })
        .request(PEERS, true, EXPIRY);
    requested(1);
    assertEquals(1, sent.get());
  }

  @Test
  @DisplayName(
      "Releasing one RequestLimiter permit runs 20,000 queued campaigns in sequence if each"
          + " campaign finishes immediately")
  void endAtOnce() {
    List<Permit> first = requested(maxPermits);
    for (int i = 0; i < 20_000; i++) {
      newPermit(() -> sent.incrementAndGet() < 0).request(PEERS, true, EXPIRY);
    }
    first.getFirst().release();
    assertEquals(maxPermits + 20_000, sent.get());
  }

  @Test
  @DisplayName(
      "A RequestLimiter permit expires if no reply arrives in time, and releasing the expired"
          + " permit has no effect")
  void expire() {
    List<Permit> hanging = requested(maxPermits);
    requested(maxPermits + 1);
    platform.elapse(EXPIRY);
    assertTrue(hanging.stream().noneMatch(Permit::isHeld));
    assertEquals(2 * maxPermits, sent.get());
    hanging.forEach(Permit::release);
    assertEquals(2 * maxPermits, sent.get());
  }

  @Test
  @DisplayName(
      "RequestLimiter serves groups that prefer this member as leader first, then other first"
          + " attempts, and finally retries")
  void order() {
    List<String> order = new ArrayList<>();
    // No campaign here has a pre-vote left to send, so each ends at once.
    Permit retry = newPermit(() -> !order.add("retry"));
    Permit ledSince = newPermit(() -> !order.add("preferred"));
    retry.request(PEERS, true, EXPIRY);
    ledSince.request(PEERS, true, EXPIRY);
    ledSince.onElectionOver();
    order.clear();

    List<Permit> first = requested(maxPermits);
    retry.request(PEERS, true, EXPIRY);
    newPermit(() -> !order.add("other")).request(PEERS, false, EXPIRY);
    ledSince.request(PEERS, true, EXPIRY);
    first.getFirst().release();
    assertEquals(List.of("preferred", "other", "retry"), order);
  }

  @Test
  @DisplayName(
      "A campaign releases its RequestLimiter permit immediately if there are no pre-vote requests"
          + " left to send")
  void nothingToSend() {
    Permit permit = newPermit(() -> false);
    permit.request(PEERS, true, EXPIRY);
    assertFalse(permit.isHeld());
  }

  @Test
  @DisplayName(
      "RequestLimiter does not make a campaign wait behind campaigns that contact different peers,"
          + " because those peers may hang")
  void otherPeers() {
    requested(10 * maxPermits);
    Permit other = newPermit(() -> true);
    other.request(Set.of("b:1", "d:1"), false, EXPIRY);
    assertTrue(other.isHeld());
  }
}
