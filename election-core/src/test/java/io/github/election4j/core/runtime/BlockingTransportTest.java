/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.core.app.ElectionThreads;
import io.github.election4j.core.app.TestThreads;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A request over a blocking transport")
class BlockingTransportTest {

  private static final PeerRequest REQUEST =
      new PreVoteRequest(new RequestHeader(new Sender("a", 1, 2), 0, 1), 1, Configuration.NONE);

  private final TestThreads fixture = TestThreads.on(SystemPlatform.INSTANCE);
  private final ElectionThreads threads = fixture.threads();
  private final List<String> results = new CopyOnWriteArrayList<>();

  private record Failing(Supplier<? extends Throwable> fault) implements Transport {

    @Override
    public CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout) {
      return RequestsOnly.refusal();
    }

    @Override
    public void serve(RequestHandler handler) {}

    @Override
    public Reply call(Member member, Request request, Duration timeout) throws IOException {
      Throwable thrown = fault.get();
      if (thrown instanceof IOException unanswered) {
        throw unanswered;
      }
      throw (Error) thrown;
    }

    @Override
    public void close() {}
  }

  private final class Results implements ReplyReceiver {

    @Override
    public void replied(Reply reply) {
      results.add("replied");
    }

    @Override
    public void failed(IOException reason) {
      results.add("failed: " + reason.getMessage());
    }
  }

  @AfterEach
  void nothingIsLeft() {
    fixture.shutdown();
  }

  private void call(Supplier<? extends Throwable> fault) {
    BlockingTransport calls =
        new BlockingTransport(
            new Failing(fault), threads, fixture.scheduler(), fixture.log(), Duration.ofSeconds(4));
    calls.send(Member.of("b", "b"), REQUEST, Duration.ofSeconds(1), new Results());
    Await.until("the result is told", () -> !results.isEmpty());
    calls.close();
    calls.send(Member.of("b", "b"), REQUEST, Duration.ofSeconds(1), new Results());
    Await.until("it has failed at once", () -> results.size() == 2);
    assertEquals("failed: the member is closing", results.getLast());
  }

  @Test
  @DisplayName(
      "If a blocking transport throws an IOException, the request is reported as failed exactly"
          + " once")
  void unanswered() {
    call(() -> new IOException("nobody is there"));
    assertEquals("failed: nobody is there", results.getFirst());
  }

  @Test
  @DisplayName("If a blocking transport throws an Error, the request is reported as failed")
  void whateverIsThrown() {
    call(() -> new OutOfMemoryError("no native thread, on purpose"));
    assertTrue(results.getFirst().contains("no native thread"), results::toString);
  }
}
