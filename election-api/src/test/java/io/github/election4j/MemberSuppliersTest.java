/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("MemberSuppliers")
class MemberSuppliersTest {

  @Test
  @DisplayName(
      "MemberSuppliers.dns() returns one member for each IP address of a DNS name, and uses the"
          + " address as the member id")
  void addressesAreMembers() {
    assertEquals(
        List.of(Member.of("127.0.0.1", "127.0.0.1:7400")),
        List.copyOf(MemberSuppliers.dns("127.0.0.1", 7400).get()));
    assertEquals(
        List.of(Member.of("0:0:0:0:0:0:0:1", "[0:0:0:0:0:0:0:1]:7400")),
        List.copyOf(MemberSuppliers.dns("::1", 7400).get()));
  }

  @Test
  @DisplayName(
      "MemberSuppliers.dns() throws if the DNS name cannot be resolved, instead of returning an"
          + " empty list")
  void unknownName() {
    // The JDK rejects a malformed IPv6 literal without asking a name server.
    assertThrows(
        UncheckedIOException.class, () -> MemberSuppliers.dns("[no-such-host]", 7400).get());
  }

  @Test
  @DisplayName(
      "MemberSuppliers refuses a blank DNS name, because the JDK would resolve it to the local"
          + " machine")
  void blankName() {
    for (String blank : List.of("", " ")) {
      assertThrows(IllegalArgumentException.class, () -> MemberSuppliers.dns(blank, 7400));
      assertThrows(IllegalArgumentException.class, () -> MemberSuppliers.hosts(blank, 7400));
    }
  }

  @Test
  @DisplayName("MemberSuppliers refuses a port that is out of range")
  void port() {
    assertThrows(IllegalArgumentException.class, () -> MemberSuppliers.dns("localhost", 0));
    assertThrows(IllegalArgumentException.class, () -> MemberSuppliers.dns("localhost", 65_536));
    assertThrows(IllegalArgumentException.class, () -> MemberSuppliers.hosts("localhost", 0));
  }

  @Test
  @DisplayName(
      "MemberSuppliers.hosts() uses host names as member ids, so an id stays the same when the"
          + " host's IP address changes")
  void hostsAreMembers() throws Exception {
    Names names = new Names();
    names.lead("web-1.web", "web-1.web.default.svc.cluster.local", "10.0.0.2");
    names.lead("web-0.web", "web-0.web.default.svc.cluster.local", "10.0.0.1");
    Supplier<List<Member>> hosts = MemberSuppliers.hosts("web", 7400, names);

    List<Member> before = hosts.get();
    names.lead("web-0.web", "web-0.web.default.svc.cluster.local", "10.0.0.9");

    assertEquals(
        List.of(Member.of("web-0", "web-0.web:7400"), Member.of("web-1", "web-1.web:7400")),
        before);
    assertEquals(before, hosts.get());
  }

  @Test
  @DisplayName(
      "MemberSuppliers.hosts() throws if a host's reverse DNS name is missing or does not resolve"
          + " to the host's address")
  void hostsWithoutNames() throws Exception {
    Names nameless = new Names();
    nameless.lead("one.web", "10.0.0.1", "10.0.0.1");
    Names elsewhere = new Names();
    elsewhere.lead("one.web", "node-7.example", "10.0.0.1");
    elsewhere.lead("node-7.web", "web-1.web", "10.0.0.2");

    assertEquals(
        "cannot resolve 'web', so the members stay unchanged: 10.0.0.1 has no reverse"
            + " DNS name; expected one such as member-0.web",
        refusal(nameless));
    assertEquals(
        "cannot resolve 'web', so the members stay unchanged: the reverse DNS name of"
            + " 10.0.0.1 is node-7.example, but node-7.web does not resolve to that address",
        refusal(elsewhere));
  }

  @Test
  @DisplayName(
      "MemberSuppliers.hosts() finds a numbered or previously seen host even if the host's"
          + " reverse DNS name belongs to another service")
  void hostsWithASecondService() throws Exception {
    Names names = new Names();
    names.lead("pod-0.web", "pod-0.web.default.svc", "10.0.0.1");
    names.lead("pod-1.web", "10-0-0-2.web-http.default.svc", "10.0.0.2");
    names.lead("spare.web", "spare.web.default.svc", "10.0.0.3");
    names.lead("other.web", "10-0-0-4.web-http.default.svc", "10.0.0.4");
    Supplier<List<Member>> hosts = MemberSuppliers.hosts("web", 7400, names);

    List<Member> before = hosts.get();
    names.lead("spare.web", "10-0-0-3.web-http.default.svc", "10.0.0.3");

    assertEquals(List.of("pod-0", "pod-1", "spare"), before.stream().map(Member::id).toList());
    assertEquals(before, hosts.get());
  }

  @Test
  @DisplayName(
      "MemberSuppliers.hosts() throws if a host name does not resolve, instead of omitting"
          + " the host")
  void hostsWithAFailingLookup() throws Exception {
    Names names = new Names();
    names.lead("web-0.web", "web-0.web.default.svc", "10.0.0.1");
    names.lead("other.web", "web-1.web.default.svc", "10.0.0.2");

    assertTrue(refusal(names).endsWith("but web-1.web does not resolve to that address"));
  }

  private static String refusal(Names names) {
    return assertThrows(
            UncheckedIOException.class, () -> MemberSuppliers.hosts("web", 7400, names).get())
        .getMessage();
  }

  /** A fake name service, in which the name {@code web} resolves to the addresses of all hosts. */
  private static final class Names implements ServiceHosts.NameService {

    private final Map<String, InetAddress> addresses = new LinkedHashMap<>();
    private final Map<InetAddress, String> back = new HashMap<>();

    void lead(String host, String backTo, String address) throws UnknownHostException {
      InetAddress there = InetAddress.getByName(address);
      addresses.put(host, there);
      back.put(there, backTo);
    }

    @Override
    public List<InetAddress> addressesOf(String host) throws UnknownHostException {
      if (host.equals("web")) {
        return List.copyOf(addresses.values());
      }
      if (!addresses.containsKey(host)) {
        throw new UnknownHostException(host);
      }
      return List.of(addresses.get(host));
    }

    @Override
    public String nameOf(InetAddress address) {
      return back.get(address);
    }
  }
}
