/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.tls;

/** Lets tests of other packages observe TLS. */
public final class TlsInternals {

  private TlsInternals() {}

  public static boolean hasHandshakeThread(PortTls tls) {
    return tls.hasHandshakeThread();
  }
}
