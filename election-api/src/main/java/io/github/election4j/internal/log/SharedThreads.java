/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.log;

import java.security.AccessController;
import java.security.PrivilegedAction;

/**
 * Makes threads that keep nothing of the thread that happens to need them first. They serve several
 * elections, so they must not show one application's thread locals to another, or keep its class
 * loader alive. The class is in this package because the logs of the core and of the socket
 * transport need such a thread.
 */
public final class SharedThreads {

  /** Before this release of the JDK, a new platform thread refers to the classes on the stack. */
  private static final int WITHOUT_ACCESS_CONTROL = 24;

  private SharedThreads() {}

  /** An unstarted thread without inherited thread locals, and with the library's class loader. */
  public static Thread unstarted(Thread.Builder builder, Runnable body) {
    builder.inheritInheritableThreadLocals(false);
    Thread thread =
        Runtime.version().feature() < WITHOUT_ACCESS_CONTROL
            ? withoutCallers(builder, body)
            : builder.unstarted(body);
    thread.setContextClassLoader(SharedThreads.class.getClassLoader());
    return thread;
  }

  @SuppressWarnings("removal") // Not called on the releases that may lack it.
  private static Thread withoutCallers(Thread.Builder builder, Runnable body) {
    PrivilegedAction<Thread> construct = () -> builder.unstarted(body);
    return AccessController.doPrivileged(construct);
  }
}
