/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.app;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.Leader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;

/** Elects a leader among three members over the transports that it is given the names of. */
public final class Main {

  private Main() {}

  /** Says for each transport that there was a leader, or ends with an exception. */
  public static void main(String[] transports) throws Exception {
    for (String transport : transports) {
      List<String> addresses =
          transport.equals("socket") ? loopbackAddresses() : List.of("one", "two", "three");
      try (Election a = start("a", transport, addresses);
          Election b = start("b", transport, addresses);
          Election c = start("c", transport, addresses)) {
        Leader leader = a.awaitLeader(Duration.ofSeconds(30));
        if (leader.term() > 0) {
          System.out.println("a leader over " + transport);
        }
      }
    }
  }

  private static Election start(String id, String transport, List<String> addresses)
      throws IOException {
    ElectionBuilder builder = Election.builder(id).transport(transport).volatileVotes();
    for (int member = 0; member < addresses.size(); member++) {
      builder.member(List.of("a", "b", "c").get(member), addresses.get(member));
    }
    return builder.start();
  }

  private static List<String> loopbackAddresses() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket one = new ServerSocket(0, 1, loopback);
        ServerSocket two = new ServerSocket(0, 1, loopback);
        ServerSocket three = new ServerSocket(0, 1, loopback)) {
      return List.of(
          "127.0.0.1:" + one.getLocalPort(),
          "127.0.0.1:" + two.getLocalPort(),
          "127.0.0.1:" + three.getLocalPort());
    }
  }
}
