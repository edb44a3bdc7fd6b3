/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionCounters.Events;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionEvent.EventsLeftOut;
import io.github.election4j.ElectionEvent.LeadershipGained;
import io.github.election4j.ElectionEvent.LeadershipLost;
import io.github.election4j.ElectionEvent.Stopped;
import io.github.election4j.ElectionEvent.Warning;
import io.github.election4j.Registration;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.core.runtime.Recorder;
import io.github.election4j.testkit.Await;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Delivery of events to listeners")
class ListenersTest {

  private static final Stopped LAST = new Stopped(9, Optional.empty());

  private final TestThreads fixture = TestThreads.on(SystemPlatform.INSTANCE);
  private final ElectionThreads threads = fixture.threads();
  private final Recorder recorder = new Recorder();
  private final EventDispatcher listeners =
      new EventDispatcher(threads, SystemPlatform.INSTANCE, fixture.log());

  private final Registration ofRecorder = listeners.addListener(recorder);

  @AfterEach
  void nothingIsLeft() {
    deliver(LAST);
    fixture.shutdown();
  }

  private Recorder heldBackBy(CountDownLatch release) {
    Recorder told = new Recorder();
    listeners.addListener((at, event) -> {
      release.await();
      told.onEvent(at, event);
    });
    return told;
  }

  private void deliver(ElectionEvent event) {
    listeners.dispatch(Instant.now(), event, () -> {});
  }

  private static List<ElectionEvent> terms(int count) {
    List<ElectionEvent> events = new ArrayList<>();
    for (int term = 1; term <= count; term++) {
      events.add(new LeadershipGained(term));
      events.add(new LeadershipLost(term, "on purpose"));
    }
    return events;
  }

  private static void awaitEvents(Recorder recorder, List<ElectionEvent> expected) {
    Await.until("all events have come", () -> recorder.events().size() >= expected.size());
    assertEquals(expected, recorder.events());
  }

  @Test
  @DisplayName(
      "A listener receives every event in order, including the final event, and nothing after the"
          + " final event")
  void inOrder() {
    List<ElectionEvent> events = terms(500);
    events.add(LAST);
    events.forEach(this::deliver);
    deliver(new LeadershipGained(10));
    Await.until("the listener has ended", () -> threads.running().isEmpty());
    assertEquals(events, recorder.events());
  }

  @Test
  @DisplayName("A listener that throws still receives the next event")
  void throwing() {
    Recorder told = new Recorder();
    listeners.addListener((at, event) -> {
      told.onEvent(at, event);
      switch ((int) event.term()) {
        case 1 -> throw new Exception("on purpose");
        case 2 -> throw new AssertionError("on purpose");
        case 3 -> throw new StackOverflowError("on purpose");
        default -> Thread.currentThread().interrupt();
      }
    });
    List<ElectionEvent> events = terms(5);
    events.forEach(this::deliver);
    awaitEvents(told, events);
    awaitEvents(recorder, events);
  }

  @Test
  @DisplayName(
      "A listener that blocks delays only its own events, and not those of other listeners")
  void blocking() {
    CountDownLatch release = new CountDownLatch(1);
    Recorder told = heldBackBy(release);
    List<ElectionEvent> events = terms(3);
    events.forEach(this::deliver);
    awaitEvents(recorder, events);
    assertEquals(List.of(), told.events());
    Await.until(
        "it is told one of the six, and the others wait",
        () -> listeners.counters().equals(new Events(5, 0)),
        listeners::counters);
    release.countDown();
    awaitEvents(told, events);
  }

  @Test
  @DisplayName(
      "A listener that has been removed does not receive further events, even if they are already"
          + " queued")
  void removed() {
    CountDownLatch release = new CountDownLatch(1);
    Recorder told = new Recorder();
    Registration registration =
        listeners.addListener((at, event) -> {
          told.onEvent(at, event);
          release.await();
        });
    terms(2).forEach(this::deliver);
    Await.until("it works on the first event", () -> told.events().size() == 1);
    registration.close();
    registration.close();
    release.countDown();
    Await.until("only the other listener is left", () -> threads.running().size() == 1);
    assertEquals(1, told.events().size());
  }

  @Test
  @DisplayName("A listener can remove itself while it handles an event")
  void removesItself() {
    AtomicReference<Registration> self = new AtomicReference<>();
    Recorder told = new Recorder();
    self.set(
        listeners.addListener((at, event) -> {
          told.onEvent(at, event);
          self.get().close();
        }));
    terms(2).forEach(this::deliver);
    Await.until("only the other listener is left", () -> threads.running().size() == 1);
    assertEquals(1, told.events().size());
  }

  @Test
  @DisplayName(
      "A listener that is added after the final event is never called, and does not leak a thread")
  void addedTooLate() {
    deliver(LAST);
    Recorder told = new Recorder();
    listeners.addListener(told).close();
    Await.until("no listener is left", () -> threads.running().isEmpty());
    assertEquals(List.of(), told.events());
  }

  @Test
  @DisplayName(
      "A slow listener is notified of the number of dropped events, and still receives every"
          + " LeadershipGained and LeadershipLost")
  void bounded() {
    CountDownLatch release = new CountDownLatch(1);
    Recorder told = heldBackBy(release);
    // A listener that catches up just as the last event arrives can miss its EventsLeftOut.
    ofRecorder.close();
    Recorder other = heldBackBy(release);
    int many = 3 * Subscriber.MAX_QUEUED;
    List<ElectionEvent> kept = new ArrayList<>();
    for (int term = 1; term <= many; term++) {
      deliver(new Warning(term, "chatter"));
      if (term % 100 == 0) {
        kept.add(new LeadershipGained(term));
        kept.add(new LeadershipLost(term, "on purpose"));
        deliver(new LeadershipGained(term));
        deliver(new LeadershipLost(term, "on purpose"));
      }
    }
    deliver(new Warning(many, "the last but one"));
    deliver(LAST);
    release.countDown();
    Await.until("the last has come", () -> told.events().contains(LAST));
    assertEquals(
        kept,
        told.events().stream()
            .filter(e -> e instanceof LeadershipGained || e instanceof LeadershipLost)
            .toList());
    long missed = missedBy(told);
    assertEquals(many + 1, missed + told.events(Warning.class).size());
    Await.until("the other has caught up", () -> other.events().contains(LAST));
    // The mark of the end is still queued while a listener handles the last event.
    Await.until("both listeners have ended", () -> threads.running().isEmpty());
    assertEquals(new Events(0, missed + missedBy(other)), listeners.counters());
    assertTrue(told.events(Warning.class).size() <= Subscriber.MAX_QUEUED + 1);
    assertEquals(LAST, told.events().getLast());
  }

  private static long missedBy(Recorder recorder) {
    return recorder.events(EventsLeftOut.class).stream().mapToLong(EventsLeftOut::count).sum();
  }

  @Test
  @DisplayName(
      "A slow listener that has caught up receives EventsLeftOut without waiting for another event")
  void caughtUp() {
    CountDownLatch release = new CountDownLatch(1);
    Recorder told = heldBackBy(release);
    deliver(new Warning(0, "chatter"));
    // If it took its first event from a full queue, a further event would follow the notice.
    Await.until("it holds the first event", () -> listeners.counters().equals(new Events(0, 0)));
    for (int term = 1; term <= 2 * Subscriber.MAX_QUEUED; term++) {
      deliver(new Warning(term, "chatter"));
    }
    release.countDown();
    Await.until("it is told", () -> !told.events(EventsLeftOut.class).isEmpty());
    assertTrue(told.events().getLast() instanceof EventsLeftOut, told::toString);
  }
}
