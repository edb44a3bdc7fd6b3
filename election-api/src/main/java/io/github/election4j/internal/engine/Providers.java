/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.engine;

import static java.util.Objects.requireNonNull;

import io.github.election4j.ConfigurationException;
import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.ElectionException;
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
 * Finds the installed engine, transports and monitoring plug-ins. Each provider is created
 * separately, so a broken provider does not hide the others. Error messages list the broken
 * providers. Results are cached, so that members that are started together load each service and
 * validate each address only once.
 */
public final class Providers {

  /** The number of failures after which iteration over a {@code ServiceLoader} stops. */
  private static final int MAX_FAILURES = 100;

  private final Map<Class<?>, Found<?>> found = new HashMap<>();

  /** Caches the results of {@link #addressFault}, keyed by the transport and the address. */
  private final Map<List<Object>, Optional<String>> addressFaults = new HashMap<>();

  /**
   * Caches the results of {@link #destinations(TransportProvider, List)}, keyed by the transport
   * and the list of addresses.
   */
  private final Map<List<Object>, Map<String, Set<String>>> destinations = new HashMap<>();

  private final Map<List<Object>, Optional<Fault>> listeningFaults = new HashMap<>();

  /** Receives the reason why no provider was chosen, as the parts of a configuration error. */
  public interface Errors {
    void add(String setting, Object value, String rule);
  }

  /** Returns the only installed engine. */
  public Optional<ElectionEngine> engine(Errors errors) {
    Found<ElectionEngine> found = find(ElectionEngine.class, engine -> engine.getClass().getName());
    if (found.usable().size() == 1) {
      return Optional.of(found.usable().get(0).instance());
    }
    errors.add(
        "engine",
        found,
        found.usable().isEmpty()
            ? "expected one: " + MissingProvider.ENGINE.advice()
            : "expected only one: remove the others from the module path or class path");
    return Optional.empty();
  }

  /** Returns the only installed engine, or throws a {@link ConfigurationException}. */
  public ElectionEngine requireEngine() {
    List<Fault> faults = new ArrayList<>();
    return engine((setting, value, rule) -> faults.add(new Fault(setting, value.toString(), rule)))
        .orElseThrow(() -> new ConfigurationException(faults));
  }

  /**
   * Returns the transport with the given name or, if no name is given, the only installed
   * transport. {@code inmemory} is chosen only by its name, because it reaches no other process,
   * and users also install its jar to get {@code ManualElection}.
   */
  public Optional<TransportProvider> transport(Optional<String> name, Errors errors) {
    Found<TransportProvider> found = find(TransportProvider.class, TransportProvider::name);
    List<Candidate<TransportProvider>> matching =
        found.usable().stream()
            .filter(each -> name.map(each.name()::equals).orElse(!each.name().equals("inmemory")))
            .toList();
    if (matching.size() == 1) {
      return Optional.of(matching.get(0).instance());
    }
    errors.add(
        "transport",
        name,
        (matching.isEmpty() ? noneRule(name) : severalRule(name)) + "; found: " + found);
    return Optional.empty();
  }

  /**
   * Returns all monitoring plug-ins. A plug-in that could not be created is represented by a
   * placeholder provider, which throws the error when called. The engine logs the error and
   * continues.
   */
  public List<ElectionObserverProvider> observers() {
    Found<ElectionObserverProvider> found =
        find(ElectionObserverProvider.class, provider -> provider.getClass().getName());
    Stream<ElectionObserverProvider> broken = found.broken().stream().map(Providers::failing);
    return Stream.concat(found.usable().stream().map(Candidate::instance), broken).toList();
  }

  /**
   * Validates an address with the transport, and returns the error, if any. A transport may be
   * third-party code, so if it throws, the exception is also returned as an error, and validation
   * continues.
   */
  public Optional<String> addressFault(TransportProvider transport, String address) {
    return addressFaults.computeIfAbsent(
        List.of(transport, address),
        _ -> {
          try {
            return transport.addressFault(address);
          } catch (RuntimeException failure) {
            return Optional.of(
                "transport '%s' failed to check it: %s".formatted(transport.name(), failure));
          }
        });
  }

  /** Asks the transport once for all groups at an address, because it may look up a name. */
  public Optional<Fault> listeningFault(TransportProvider transport, String address) {
    return listeningFaults.computeIfAbsent(
        List.of(transport, address), _ -> transport.listeningFault(address));
  }

  /**
   * Returns the destinations to which the addresses resolve. If the transport throws, the result is
   * empty, so that the member can still start.
   */
  public Map<String, Set<String>> destinations(
      TransportProvider transport, List<String> addresses) {
    return destinations.computeIfAbsent(
        List.of(transport, addresses),
        _ -> {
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
    return name.map(wanted ->
            MissingProvider.transport(wanted)
                .map(missing -> "expected an installed transport: " + missing.advice())
                .orElse(
                    "expected the name of an installed transport: "
                        + MissingProvider.adviceForOthers()))
        .orElseGet(() ->
            "expected one, for example the TCP transport: %s; or pass an instance to the builder; inmemory is used only if it is selected by its name"
                .formatted(MissingProvider.anyTransport().advice()));
  }

  @SuppressWarnings("unchecked") // The map holds a Found<S> for each Class<S>.
  private <S> Found<S> find(Class<S> service, Function<S, String> nameOf) {
    return (Found<S>) found.computeIfAbsent(service, _ -> load(service, nameOf));
  }

  private static <S> Found<S> load(Class<S> service, Function<S, String> nameOf) {
    Found<S> found = new Found<>(new ArrayList<>(), new ArrayList<>());
    Set<Class<?>> seen = new HashSet<>();
    // The context class loader finds the providers in an application container. This module's layer
    // finds the providers if an application has created a layer but set no context class loader.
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
      } catch (ServiceConfigurationError | LinkageError broken) {
        // hasNext() throws a LinkageError if a supertype of the provider is missing.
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

  /**
   * Describes an error with its cause. The message of a {@code ServiceConfigurationError}
   * identifies the provider, but only the cause contains the reason.
   */
  private static String withCause(Throwable broken) {
    return broken.getCause() == null
        ? broken.toString()
        : broken.getMessage() + ": " + broken.getCause();
  }

  private static String origin(Class<?> type) {
    Module module = type.getModule();
    return module.isNamed() ? "module " + module.getName() : "class path, " + type.getName();
  }

  /** A provider that was created successfully. */
  private record Candidate<S>(S instance, String name, String origin) {

    @Override
    public String toString() {
      return "'%s' (%s)".formatted(name, origin);
    }
  }

  /**
   * The usable and the broken providers of one service. {@code toString()} lists the providers for
   * use in an error message.
   */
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
