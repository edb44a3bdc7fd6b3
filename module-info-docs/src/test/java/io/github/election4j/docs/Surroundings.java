/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import io.github.election4j.Election;

/**
 * The program around the snippets of the pages: what they may use without saying where it comes
 * from. {@link SnippetsTest} compiles each as a part of it.
 */
abstract class Surroundings {

  /** A system that refuses an older term than it has seen. */
  interface Store {
    void write(String batch, long term);
  }

  /** Something that runs from its start until its stop. */
  interface Service {
    void start();

    void stop();
  }

  /** A pool of connections that jobs use. */
  interface Pool {
    void close();
  }

  Pool pool;
  Store store;
  Service consumer;
  Election election;
  String id;

  String podName;

  abstract void cleanUp(long term);

  abstract String nextBatch() throws InterruptedException;
}
