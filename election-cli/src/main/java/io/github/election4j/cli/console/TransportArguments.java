/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static java.util.Objects.requireNonNullElse;

import io.github.election4j.internal.settings.Setting;
import io.github.election4j.internal.settings.Settings;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.transport.socket.SocketTls;
import io.github.election4j.transport.socket.SocketTransport;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/**
 * Defines and parses the option {@code --transport}, and the options that begin with {@code
 * --tls-}.
 */
public final class TransportArguments {

  private static final String SOCKET = "socket";

  /**
   * The maximum number of providers to examine. The limit prevents an infinite loop if the service
   * loader throws on every attempt.
   */
  private static final int MAX_PROVIDERS = 100;

  private TransportArguments() {}

  /**
   * Adds the transport and TLS options. Every subcommand that connects to members needs these
   * options.
   */
  public static Options addTo(Options options) {
    return addNameTo(options).add(Settings.of(Setting.Kind.TLS));
  }

  public static Options addNameTo(Options options) {
    return options.add("transport NAME | a transport on the module path; default: socket");
  }

  /** Returns the selected transport, before any properties are applied to it. */
  public static TransportProvider provider(Arguments arguments) throws UsageException {
    String name = arguments.get("transport", String::strip, SOCKET);
    if (name.equals(SOCKET)) {
      return new SocketTransport();
    }
    List<String> found = new ArrayList<>();
    Iterator<TransportProvider> providers = ServiceLoader.load(TransportProvider.class).iterator();
    while (found.size() < MAX_PROVIDERS) {
      try {
        if (!providers.hasNext()) {
          break;
        }
        TransportProvider provider = providers.next();
        if (provider.name().equals(name)) {
          return provider;
        }
        found.add(provider.name());
      } catch (ServiceConfigurationError | RuntimeException | LinkageError broken) {
        found.add("a broken one (%s)".formatted(requireNonNullElse(broken.getCause(), broken)));
      }
    }
    throw new UsageException(
        "%s is %s; expected a transport on the module path or in the image; found: %s"
            .formatted(
                arguments.source("transport"), TextFile.quote(name), String.join(", ", found)));
  }

  /**
   * Returns the custom transport over which status and admin requests are sent, or empty if the
   * socket transport is selected.
   */
  public static Optional<ByteTransport> forOperator(Arguments arguments, String group)
      throws UsageException {
    TransportProvider provider = provider(arguments);
    if (provider instanceof SocketTransport) {
      return Optional.empty();
    }
    if (arguments.read(properties -> provider.withProperties(properties, List.of(group)))
        instanceof ByteTransport bytes) {
      return Optional.of(bytes);
    }
    throw new UsageException(
        "%s is '%s', which can call only as a member; expected socket, or a ByteTransport"
            .formatted(arguments.source("transport"), provider.name()));
  }

  /** Returns the TLS configuration, or empty if no TLS option is set. */
  public static Optional<SocketTls> tls(Arguments arguments) throws UsageException {
    try {
      return arguments.read(SocketTransport::tls);
    } catch (UsageException faults) {
      // Report only the first error, because an invalid path is treated as a missing option and
      // would cause further, misleading errors.
      throw new UsageException(faults.reasons().getFirst());
    }
  }
}
