/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.http;

import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TransportContract;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The transport over HTTP keeps the contract of a transport")
class HttpTransportTest extends TransportContract {

  @Override
  protected TransportProvider provider() {
    return new HttpTransportProvider();
  }

  @Override
  protected String freshAddress() {
    return "http://localhost:" + FreePorts.next();
  }

  @Override
  protected String malformedAddress() {
    return "localhost:7400";
  }

  @Override
  protected Set<Evidence> reportedEvidence() {
    return Set.of();
  }

  @Override
  protected Collection<String> liveThreads() {
    return Stream.of("HttpClient-", "HTTP-Dispatcher")
        .flatMap(name -> platformThreads(name).stream())
        .toList();
  }

  @Override
  protected boolean seesLoopback() {
    return false;
  }
}
