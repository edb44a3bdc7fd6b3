/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.NonBlockingTransportContract;
import io.github.election4j.transport.socket.wiring.Endpoint;
import java.io.IOException;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The Transport contract, applied to the socket transport")
class SocketTransportContractTest extends NonBlockingTransportContract {

  private final List<Endpoint> opened = new CopyOnWriteArrayList<>();

  private final SocketTransport plain = Patient.transport();

  private final TransportProvider provider =
      new TransportProvider() {
        @Override
        public String name() {
          return plain.name();
        }

        @Override
        public Optional<String> addressFault(String address) {
          return plain.addressFault(address);
        }

        @Override
        public Transport open(TransportContext context) throws IOException {
          Endpoint endpoint = (Endpoint) transportFor(context).open(context);
          opened.add(endpoint);
          return inProcess(endpoint, context);
        }
      };

  /** The transport that a member is to have. */
  SocketTransport transportFor(TransportContext context) throws IOException {
    return plain;
  }

  /** The endpoint as the contract sees it, with the other elections of its process. */
  Transport inProcess(Endpoint endpoint, TransportContext context) throws IOException {
    return endpoint;
  }

  @Override
  protected TransportProvider provider() {
    return provider;
  }

  @Override
  protected String freshAddress() {
    return FreePorts.nextAddress();
  }

  @Override
  protected String malformedAddress() {
    return "no port";
  }

  @Override
  protected Set<Evidence> reportedEvidence() {
    return EnumSet.allOf(Evidence.class);
  }

  @Override
  protected Collection<String> liveThreads() {
    return opened.stream().flatMap(endpoint -> Resources.threads(endpoint).stream()).toList();
  }
}
