/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import io.github.election4j.internal.settings.Setting;
import io.github.election4j.internal.settings.Settings;
import io.github.election4j.transport.socket.SocketTls;
import io.github.election4j.transport.socket.SocketTransport;
import java.util.Optional;

/** The options that begin with {@code --tls-}. Without any of them there is no TLS. */
public final class TlsOptions {

  private TlsOptions() {}

  public static Options addTo(Options options) {
    return options.add(Settings.of(Setting.Kind.TLS));
  }

  public static Optional<SocketTls> read(Arguments arguments) throws UsageException {
    try {
      return arguments.read(SocketTransport::tls);
    } catch (UsageException faults) {
      // An invalid path counts as not given, so later faults only follow from the first.
      throw new UsageException(faults.reasons().getFirst());
    }
  }
}
