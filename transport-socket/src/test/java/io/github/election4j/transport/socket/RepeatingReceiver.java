/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.wire.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Asks for its request to be repeated, and records what the transport reports. */
final class RepeatingReceiver implements ReplyReceiver {

  final List<String> news = new CopyOnWriteArrayList<>();

  /** When each confirmed repetition was sent. */
  final List<Long> sentNanos = new CopyOnWriteArrayList<>();

  volatile Runnable end = () -> {};
  private final Duration interval;

  RepeatingReceiver(Duration interval) {
    this.interval = interval;
  }

  @Override
  public Duration repeatEvery() {
    return interval;
  }

  @Override
  public void replied(Reply reply) {
    news.add("replied");
  }

  @Override
  public void replied(Reply reply, Runnable endOfRepetition) {
    end = endOfRepetition;
    news.add("repeated");
  }

  @Override
  public void repliedAgain(long atNanos) {
    sentNanos.add(atNanos);
  }

  @Override
  public void repliesNoMore() {
    news.add("no more");
  }

  @Override
  public void failed(IOException reason) {
    news.add("failed");
  }
}
