/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.engine;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes one of this library's own engines or transports, and builds the installation advice
 * that an error message gives when that provider is not found.
 */
public record MissingProvider(String artifact, String module, String type) {

  private static final Module API = MissingProvider.class.getModule();

  private static final String MERGE_SERVICES =
      "if this is a fat jar, build it with merged service files (Maven Shade:"
          + " ServicesResourceTransformer; Gradle Shadow: mergeServiceFiles(), and from Shadow 9 on"
          + " also duplicatesStrategy = DuplicatesStrategy.INCLUDE)";

  static final MissingProvider ENGINE =
      new MissingProvider(
          "election-core",
          "io.github.election4j.core",
          "io.github.election4j.core.runtime.CoreElectionEngine");

  private static final MissingProvider SOCKET =
      new MissingProvider(
          "election-transport-socket",
          "io.github.election4j.transport.socket",
          "io.github.election4j.transport.socket.SocketTransport");

  private static final Map<String, MissingProvider> TRANSPORTS =
      Map.of(
          "socket",
          SOCKET,
          "inmemory",
          new MissingProvider(
              "election-transport-inmemory",
              "io.github.election4j.transport.inmemory",
              "io.github.election4j.transport.inmemory.InMemoryTransportProvider"));

  /** Returns the transport with the given name; empty if this library has no such transport. */
  static Optional<MissingProvider> transport(String name) {
    return Optional.ofNullable(TRANSPORTS.get(name));
  }

  /**
   * Returns the socket transport, which the error message recommends if the user has not configured
   * a transport name.
   */
  static MissingProvider anyTransport() {
    return SOCKET;
  }

  /**
   * Returns whether one of this library's own providers is in a different module layer from the
   * API. Such a provider cannot work, because the API exports its internal packages only within its
   * own layer.
   */
  static boolean isInOtherLayer(Class<?> provider) {
    Module module = provider.getModule();
    return module.isNamed()
        && API.isNamed()
        && !Objects.equals(module.getLayer(), API.getLayer())
        && Stream.concat(Stream.of(ENGINE), TRANSPORTS.values().stream())
            .anyMatch(own -> own.module.equals(module.getName()));
  }

  /** Returns advice on how to install a third-party transport. */
  public static String adviceForOthers() {
    return "its module must provide TransportProvider, or on the class path META-INF/services must"
        + " name it; "
        + MERGE_SERVICES;
  }

  /** Returns advice on how to install this provider. */
  String advice() {
    if (API.isNamed() && !ModuleLayer.boot().equals(API.getLayer())) {
      return "resolve the artifact %s (module %s) in the same module layer as election-api; the library's modules cannot be split among layers"
          .formatted(artifact, module);
    }
    return isLoadable()
        ? "its class %s is on the class path, but no META-INF/services names it; %s"
            .formatted(type, MERGE_SERVICES)
        : "put the artifact %s (module %s) on the module path or class path, and name it with --add-modules %s when you link an image with jlink, or when nothing requires it"
            .formatted(artifact, module, module);
  }

  /**
   * Returns whether the provider's class can be loaded by any class loader that is searched for
   * services.
   */
  private boolean isLoadable() {
    return Stream.of(
            Optional.ofNullable(Thread.currentThread().getContextClassLoader()),
            Optional.ofNullable(MissingProvider.class.getClassLoader()))
        .flatMap(Optional::stream)
        .anyMatch(this::isLoadableBy);
  }

  private boolean isLoadableBy(ClassLoader loader) {
    try {
      Class.forName(type, false, loader);
      return true;
    } catch (ClassNotFoundException | LinkageError absent) {
      return false;
    }
  }
}
