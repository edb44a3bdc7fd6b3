/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package benchmarks;

import com.sun.net.httpserver.HttpServer;
import io.github.election4j.examples.http.HttpTransport;
import java.net.InetSocketAddress;

/**
 * This library over the HTTP example. It is apart from the others, which earlier builds compile.
 */
final class HttpMember {

  private HttpMember() {}

  public static void main(String[] args) throws Exception {
    Member member = new Member(args);
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", member.port()), 0);
    server.setExecutor(Thread::startVirtualThread);
    server.start();
    HttpTransport transport = new HttpTransport(server, "only-for-the-benchmark");
    Election4jMember.serve(member, Election4jMember.builder(member).transport(transport));
  }
}
