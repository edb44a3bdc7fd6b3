/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import io.github.election4j.Election;

/**
 * The program around the snippets of the pages: what they may use without saying where it comes
 * from. {@link Snippets} compiles each as a subclass in another package.
 */
public abstract class Surroundings {

  /** A system that refuses an older term than it has seen. */
  public interface Store {
    void write(String batch, long term) throws InterruptedException;

    /** The order of the arguments in {@code plain-java.md}. */
    default void write(long term, String text) throws InterruptedException {
      write(text, term);
    }
  }

  /** Something that runs from its start until its stop. */
  public interface Service {
    void start();

    void stop();
  }

  /** A pool of connections that jobs use. */
  public interface Pool {
    void close();
  }

  protected Pool pool;
  protected Store store;
  protected Service consumer;
  protected Election election;
  protected String id;

  protected String podName;

  /** A snippet that consists of statements becomes the body of this method. */
  protected void snippet() throws Exception {}

  protected void cleanUp(long term) {}

  protected void scheduleJobs(Election member) {}

  protected String nextBatch() {
    return "batch";
  }
}
