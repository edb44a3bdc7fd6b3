/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.log;

/**
 * Makes threads that keep nothing of the thread that happens to need them first. They serve several
 * elections, so they must not show one application's thread locals to another, or keep its class
 * loader alive. The class is in this package because the logs of the core and of the socket
 * transport need such a thread.
 */
public final class SharedThreads {

  private SharedThreads() {}

  /** An unstarted thread without inherited thread locals, and with the library's class loader. */
  public static Thread unstarted(Thread.Builder builder, Runnable body) {
    Thread thread = builder.inheritInheritableThreadLocals(false).unstarted(body);
    thread.setContextClassLoader(SharedThreads.class.getClassLoader());
    return thread;
  }
}
