/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

/**
 * A call across the transport SPI from which {@link Debugger} counts line steps. Each point has an
 * empty method for the breakpoint, so the judge needs no name of a class inside the library.
 */
enum HoldPoint {
  /** The engine runs the action that {@code Answer.replyAgain} returned. */
  END_REPETITION("onEndRepetition"),
  /** The transport runs the action that was passed to {@code Answer.replyAgain}. */
  REPEATED_REQUEST("onRepeatedRequest"),
  /** The transport calls {@code ReplyReceiver.repliedAgain}. */
  REPEATED_REPLY("onRepeatedReply"),
  /** The transport calls {@code RequestHandler.receive}. */
  REQUEST("onRequest"),
  /** The transport calls {@code ReplyReceiver.replied}. */
  REPLY("onReply"),
  /** The engine calls {@code NonBlockingTransport.send} on a thread of its own, such as a timer. */
  SEND("onSend");

  final String method;

  HoldPoint(String method) {
    this.method = method;
  }

  static void onEndRepetition() {}

  static void onRepeatedRequest() {}

  static void onRepeatedReply() {}

  static void onRequest() {}

  static void onReply() {}

  static void onSend() {}
}
