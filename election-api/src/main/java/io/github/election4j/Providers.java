/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import io.github.election4j.spi.ElectionEngine;
import io.github.election4j.spi.ElectionObserverProvider;
import io.github.election4j.spi.TransportProvider;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the installed engine, transports and observers. Each provider is created separately, so a
 * broken one does not hide the others. Broken providers are named in the fault. It looks for each
 * kind once, and asks about each address once, for all members that start side by side.
 */
final class Providers {

  /** Gives up a loader after this many failures. */
  private static final int MAX_FAILURES = 100;

  private final Map<Class<?>, Found<?>> found = new HashMap<>();

  /** By the transport and the address. */
  private final Map<List<Object>, Optional<String>> addressFaults = new HashMap<>();

  /** By the transport and all addresses. */
  private final Map<List<Object>, Map<String, Set<String>>> destinations = new HashMap<>();

  Optional<ElectionEngine> engine(Faults faults) {
    Found<ElectionEngine> found = find(ElectionEngine.class, engine -> engine.getClass().getName());
    if (found.usable().size() == 1) {
      return Optional.of(found.usable().get(0).instance());
    }
    faults.add(
        "engine",
        found,
        found.usable().isEmpty()
            ? "expected one: " + MissingProvider.ENGINE.advice()
            : "expected only one: remove the others from the module path or class path");
    return Optional.empty();
  }

  /**
   * Chooses the transport with the given name; without a name, the only one installed. The
   * transport {@code inmemory} gives way to another, because its jar is also installed for {@code
   * ManualElection}.
   */
  Optional<TransportProvider> transport(Optional<String> name, Faults faults) {
    Found<TransportProvider> found = find(TransportProvider.class, TransportProvider::name);
    List<Candidate<TransportProvider>> matching =
        found.usable().stream()
            .filter(candidate -> name.map(candidate.name()::equals).orElse(true))
            .toList();
    if (name.isEmpty() && matching.size() == 2) {
      matching = matching.stream().filter(each -> !each.name().equals("inmemory")).toList();
    }
    if (matching.size() == 1) {
      return Optional.of(matching.get(0).instance());
    }
    faults.add(
        "transport",
        name,
        (matching.isEmpty() ? noneRule(name) : severalRule(name)) + "; found: " + found);
    return Optional.empty();
  }

  /**
   * All observers. A broken one stays in the list and throws its fault when it is asked to observe.
   * The engine logs that and continues.
   */
  List<ElectionObserverProvider> observers() {
    Found<ElectionObserverProvider> found =
        find(ElectionObserverProvider.class, provider -> provider.getClass().getName());
    Stream<ElectionObserverProvider> broken = found.broken().stream().map(Providers::failing);
    return Stream.concat(found.usable().stream().map(Candidate::instance), broken).toList();
  }

  /**
   * The fault that a transport finds in an address. Transports are foreign code: an exception in
   * the check becomes one more fault and does not end the report.
   */
  Optional<String> addressFault(TransportProvider transport, String address) {
    return addressFaults.computeIfAbsent(
        List.of(transport, address),
        ignored -> {
          try {
            return transport.addressFault(address);
          } catch (RuntimeException failure) {
            return Optional.of(
                "transport '%s' failed to check it: %s".formatted(transport.name(), failure));
          }
        });
  }

  /** Where addresses lead. A transport that cannot resolve them does not prevent the start. */
  Map<String, Set<String>> destinations(TransportProvider transport, List<String> addresses) {
    return destinations.computeIfAbsent(
        List.of(transport, addresses),
        ignored -> {
          try {
            return transport.destinations(addresses);
          } catch (RuntimeException unknown) {
            return Map.of();
          }
        });
  }

  private static ElectionObserverProvider failing(String fault) {
    return election -> {
      throw new ElectionException("an installed monitoring plug-in cannot be created: " + fault);
    };
  }

  private static String severalRule(Optional<String> name) {
    return name.isPresent()
        ? "expected only one transport with that name"
        : "expected the name of a transport, because several are installed";
  }

  private static String noneRule(Optional<String> name) {
    return name.map(
            wanted ->
                MissingProvider.transport(wanted)
                    .map(missing -> "expected an installed transport: " + missing.advice())
                    .orElse(
                        "expected the name of an installed transport: "
                            + MissingProvider.adviceForOthers()))
        .orElseGet(
            () ->
                "expected one, for example the TCP transport: %s; or pass an instance to the builder"
                    .formatted(MissingProvider.anyTransport().advice()));
  }

  @SuppressWarnings("unchecked") // A service maps to its own providers.
  private <S> Found<S> find(Class<S> service, Function<S, String> nameOf) {
    return (Found<S>) found.computeIfAbsent(service, ignored -> load(service, nameOf));
  }

  private static <S> Found<S> load(Class<S> service, Function<S, String> nameOf) {
    Found<S> found = new Found<>(new ArrayList<>(), new ArrayList<>());
    Set<Class<?>> seen = new HashSet<>();
    // The context loader finds providers in an application container. The layer of this module
    // finds them if an application made a layer without a context loader.
    collect(ServiceLoader.load(service), nameOf, seen, found);
    ModuleLayer layer = Providers.class.getModule().getLayer();
    if (layer != null) {
      collect(ServiceLoader.load(layer, service), nameOf, seen, found);
    } else {
      collect(ServiceLoader.load(service, Providers.class.getClassLoader()), nameOf, seen, found);
    }
    return found;
  }

  private static <S> void collect(
      ServiceLoader<S> loader, Function<S, String> nameOf, Set<Class<?>> seen, Found<S> found) {
    Iterator<ServiceLoader.Provider<S>> providers = loader.stream().iterator();
    for (int failures = 0; failures < MAX_FAILURES; ) {
      try {
        if (!providers.hasNext()) {
          return;
        }
        ServiceLoader.Provider<S> provider = providers.next();
        if (seen.add(provider.type())) {
          make(provider, nameOf, found);
        }
      } catch (ServiceConfigurationError broken) {
        failures++;
        found.broken().add(withCause(broken));
      }
    }
  }

  private static <S> void make(
      ServiceLoader.Provider<S> provider, Function<S, String> nameOf, Found<S> found) {
    String origin = origin(provider.type());
    if (MissingProvider.isInOtherLayer(provider.type())) {
      found
          .broken()
          .add(origin + " is in another module layer than election-api; put both into one layer");
      return;
    }
    try {
      S instance = provider.get();
      String name = requireNonNull(nameOf.apply(instance), "its name() is null");
      found.usable().add(new Candidate<>(instance, name, origin));
    } catch (ServiceConfigurationError | RuntimeException | LinkageError broken) {
      found.broken().add("%s: %s".formatted(origin, withCause(broken)));
    }
  }

  /** The loader's error names the provider, and only its cause has the reason. */
  private static String withCause(Throwable broken) {
    return broken.getCause() == null
        ? broken.toString()
        : broken.getMessage() + ": " + broken.getCause();
  }

  private static String origin(Class<?> type) {
    Module module = type.getModule();
    return module.isNamed() ? "module " + module.getName() : "class path, " + type.getName();
  }

  /** A provider that was created without a fault. */
  private record Candidate<S>(S instance, String name, String origin) {

    @Override
    public String toString() {
      return "'%s' (%s)".formatted(name, origin);
    }
  }

  /** The providers found; {@code toString} lists them for a message. */
  private record Found<S>(List<Candidate<S>> usable, List<String> broken) {

    @Override
    public String toString() {
      String names =
          usable.isEmpty()
              ? "none"
              : usable.stream().map(Candidate::toString).collect(Collectors.joining(", "));
      return broken.isEmpty() ? names : names + "; broken: " + String.join("; ", broken);
    }
  }
}
