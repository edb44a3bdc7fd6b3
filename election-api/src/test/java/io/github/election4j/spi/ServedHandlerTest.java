/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.wire.ControlReply.OrderReply;
import io.github.election4j.wire.ControlReply.Outcome;
import io.github.election4j.wire.ControlRequest.ResetRequest;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("ServedHandler")
class ServedHandlerTest {

  private static final Origin ORIGIN = new Origin("here", true, new Speaker.Anonymous());
  private static final Reply REPLY = new OrderReply(Outcome.DONE, "done", Optional.empty());

  private final ServedHandler served = new ServedHandler();

  @Test
  @DisplayName(
      "ServedHandler passes requests to the handler after serve() and until close(), and"
          + " refuses requests at any other time")
  void fromServeToClose() throws Exception {
    assertRefused("this member is still starting");
    served.serve((RequestsOnly) (request, origin) -> REPLY);
    assertSame(REPLY, served.handle(new StatusRequest(), ORIGIN));
    served.close();
    assertRefused("this member is closed");
  }

  @Test
  @DisplayName("ServedHandler refuses a request if the handler throws or returns null")
  void failures() {
    served.serve(
        (RequestsOnly)
            (request, origin) -> {
              if (request instanceof StatusRequest) {
                return null;
              }
              throw new StackOverflowError("broken");
            });
    assertRefused("the member gave no reply");
    RequestRefusedException refused =
        assertThrows(
            RequestRefusedException.class, () -> served.handle(new ResetRequest(), ORIGIN));
    assertTrue(refused.getMessage().contains("broken"), refused::getMessage);
  }

  @Test
  @DisplayName(
      "ServedHandler handles up to 1,000 concurrent requests, and refuses further requests")
  void bounded() throws Exception {
    CountDownLatch begun = new CountDownLatch(1_000);
    CountDownLatch gate = new CountDownLatch(1);
    served.serve(
        (RequestsOnly)
            (request, origin) -> {
              begun.countDown();
              pass(gate);
              return REPLY;
            });
    List<Future<Reply>> answers = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      answers.add(handleAside());
    }
    pass(begun);
    assertRefused("this member is answering too many requests");
    gate.countDown();
    for (Future<Reply> answer : answers) {
      assertSame(REPLY, answer.get(60, TimeUnit.SECONDS));
    }
  }

  @Test
  @DisplayName("ServedHandler.close() waits for a running handler to return")
  void closeWaits() throws Exception {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch gate = new CountDownLatch(1);
    served.serve(
        (RequestsOnly)
            (request, origin) -> {
              begun.countDown();
              pass(gate);
              return REPLY;
            });
    Future<Reply> answer = handleAside();
    pass(begun);

    long start = System.nanoTime();
    served.close();
    long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    gate.countDown();

    // The handler was blocked throughout, so close() must have waited for its full limit of 0.9 s.
    assertTrue(waitedMillis >= 900, () -> "waited only " + waitedMillis + " ms");
    assertSame(REPLY, answer.get(60, TimeUnit.SECONDS));
  }

  @Test
  @DisplayName("ServedHandler.close() does not wait for the handler that has called it")
  void closeInHandler() throws Exception {
    served.serve(
        (RequestsOnly)
            (request, origin) -> {
              served.close();
              return REPLY;
            });
    FutureTask<Reply> answer = new FutureTask<>(() -> served.handle(new StatusRequest(), ORIGIN));
    Thread handling = Thread.ofPlatform().start(answer);

    // A wait for the enclosing call would end after 0.9 s, so only the thread's state shows it.
    Await.until(
        "the handler has returned",
        () -> {
          assertNotEquals(Thread.State.TIMED_WAITING, handling.getState());
          return answer.isDone();
        });

    assertSame(REPLY, answer.get());
    assertRefused("this member is closed");
  }

  @Test
  @DisplayName(
      "ServedHandler.failed() forwards a transport failure to the handler, and does nothing if no"
          + " handler is set")
  void failed() {
    assertDoesNotThrow(() -> served.failed("nobody is told"));
    List<String> reasons = new ArrayList<>();
    served.serve(
        new RequestsOnly() {
          @Override
          public Reply handle(Request request, Origin origin) {
            return REPLY;
          }

          @Override
          public void failed(String reason) {
            reasons.add(reason);
          }
        });
    served.failed("the cable is cut");
    assertEquals(List.of("the cable is cut"), reasons);
  }

  private void assertRefused(String reason) {
    RequestRefusedException refused =
        assertThrows(
            RequestRefusedException.class, () -> served.handle(new StatusRequest(), ORIGIN));
    assertEquals(reason, refused.getMessage());
  }

  private Future<Reply> handleAside() {
    FutureTask<Reply> answer = new FutureTask<>(() -> served.handle(new StatusRequest(), ORIGIN));
    Thread.startVirtualThread(answer);
    return answer;
  }

  private static void pass(CountDownLatch gate) {
    try {
      assertTrue(gate.await(60, TimeUnit.SECONDS));
    } catch (InterruptedException unexpected) {
      throw new IllegalStateException(unexpected);
    }
  }
}
