/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.internal.settings.Setting;
import io.github.election4j.internal.settings.SettingValues;
import io.github.election4j.internal.settings.Settings;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Creates transports. Most authors implement the subinterface {@link ByteTransport}. A provider is
 * either found by {@code ServiceLoader}, or passed to {@link
 * io.github.election4j.ElectionBuilder#transport(TransportProvider)}.
 *
 * <p>To let {@code ServiceLoader} find an implementation, give it a public constructor without
 * arguments. Name it in {@code META-INF/services} for the class path, and in the {@code provides}
 * clause of its module declaration for the module path. All methods are thread-safe.
 *
 * @since 0.1
 */
public interface TransportProvider {

  /**
   * Returns the name by which users choose this transport, for example {@code socket}.
   *
   * @return a short, constant name in lower case; never null
   */
  String name();

  /**
   * Describes this transport for the line that a member logs when it starts, in particular whether
   * the transport is encrypted. This method must not block.
   *
   * @return for example {@code socket with TLS}; by default the {@link #name()}; never null
   */
  default String description() {
    return name();
  }

  /**
   * Returns whether this transport may depend on a server or connection that the application starts
   * and stops. The Spring starter then treats the member as unreachable until the application's
   * servers have started. A wrapper around a provider should return the wrapped provider's value.
   *
   * @return true by default; false if the transport opens and closes its own port, as sockets do
   */
  default boolean isHosted() {
    return true;
  }

  /**
   * Checks the form of an address. The builder calls this method before anything is opened, so that
   * the builder can report all errors together. This method must not block. The default
   * implementation accepts every address.
   *
   * @param address a member's address as the user wrote it; not null
   * @return empty if the address is valid; otherwise the violated rule, as human-readable text that
   *     begins with {@code expected}; never null
   */
  default Optional<String> addressFault(String address) {
    return Optional.empty();
  }

  /**
   * Checks whether this transport would refuse to listen for a member, so that the builder can
   * report the error before anything is opened. {@link #open} must refuse as well, because a
   * wrapper does not forward this method. May block for a name lookup.
   *
   * @param address the member's own address, which is well-formed; not null
   * @return the error; empty if there is none, or if the address cannot be resolved
   * @hidden
   */
  @SuppressWarnings("InvalidBlockTag") // Error Prone rejects @hidden on a method.
  default Optional<Fault> listeningFault(String address) {
    return Optional.empty();
  }

  /**
   * Resolves addresses, so that the builder can detect two members with the same destination under
   * two names, such as {@code localhost} and {@code 127.0.0.1}. The builder calls this method for
   * the initial members of a cluster unless it has found other errors in that list. May block
   * during name lookups, for one or two seconds at most. By default each address is its own
   * destination.
   *
   * @param addresses the addresses of all members; not null
   * @return a map from each address to all its destinations, where equal strings mean the same
   *     destination. An address whose destinations are unknown maps to an empty set, which is not
   *     an error; never null
   */
  default Map<String, Set<String>> destinations(Collection<String> addresses) {
    Map<String, Set<String>> places = new HashMap<>();
    addresses.forEach(address -> places.put(address, Set.of(address)));
    return places;
  }

  /**
   * Applies the properties that belong to this transport. A builder that was {@linkplain
   * io.github.election4j.Election#builderFrom(java.util.function.Function) made from properties}
   * calls this method before anything is opened, and so does the {@code election} command. May
   * block to read files. The default implementation does not support any properties. It ignores
   * {@code trusted-network=true}, which asks for no protection. It rejects {@code bind}, {@code
   * trusted-network=false} and the TLS properties, so that they are not silently ignored. An
   * override that does not support these properties should therefore also call the default
   * implementation, for example as {@code ByteTransport.super.withProperties(properties, groups)}.
   *
   * @param properties all of the member's properties; report errors to this source; not null
   * @param groups the groups in which the member will use the transport; not null
   * @return a provider with these properties, or this provider if nothing changes; never null. This
   *     provider is never modified
   */
  default TransportProvider withProperties(PropertySource properties, Collection<String> groups) {
    String unsupported = "transport '" + name() + "' does not support it";
    for (Setting setting : Settings.ALL) {
      String key = setting.key();
      boolean ofTransport =
          setting.kind() == Setting.Kind.TRANSPORT || setting.kind() == Setting.Kind.TLS;
      if (key.equals("trusted-network")) {
        if (!properties.read(key, SettingValues::flag).orElse(true)) {
          properties.refuse(key, "false", unsupported);
        }
      } else if (ofTransport && properties.has(key)) {
        properties.refuse(key, "given", unsupported);
      }
    }
    return this;
  }

  /**
   * Opens a transport for one member. When this method returns, the address, such as a port or a
   * name, is bound, but requests from peers are not served yet. May block until the address is
   * bound.
   *
   * <p>Each {@code Election} opens its own transport. The transports in one process may share ports
   * and connections.
   *
   * @param context the member; not null
   * @return a new transport, which the caller closes; never null
   * @throws IOException if the address cannot be bound; the message says what to do
   */
  Transport open(TransportContext context) throws IOException;
}
