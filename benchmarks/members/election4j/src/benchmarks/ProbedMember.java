/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package benchmarks;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionEvent;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.io.NioPlatform;
import io.github.election4j.transport.socket.io.SocketPlatform;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * This library, for the recording of delays. Each question first passes through the transport's
 * event loop, so a {@code stalled} mark also shows the time for which that thread has loaded
 * classes or worked for other elections. It reports the first of {@code --elections}, and marks
 * each lost leadership of all.
 */
final class ProbedMember {

  /** A process that returns takes its share of many elections back, which is work for all. */
  private static final Duration YIELD_AFTER = Duration.ofSeconds(3);

  private ProbedMember() {}

  public static void main(String[] args) throws Exception {
    Member member = new Member(args);
    CompletableFuture<EventLoop> loop = new CompletableFuture<>();
    List<Election> elections = Election.startAll(builders(member, providerThatShows(loop)));
    member.mark("probing");
    member.ask(() -> {
      CompletableFuture.runAsync(() -> {}, loop.join()::execute).join();
      return Election4jMember.state(member, elections.getFirst());
    });
    member.serve(Map.of("stop", () -> Election.closeAll(elections)));
  }

  private static SocketProvider providerThatShows(CompletableFuture<EventLoop> loop) {
    return SocketProvider.on(
        (SocketPlatform)
            Proxy.newProxyInstance(
                ProbedMember.class.getClassLoader(),
                new Class<?>[] {SocketPlatform.class},
                (proxy, method, arguments) -> {
                  Object result = method.invoke(NioPlatform.DEFAULT, arguments);
                  if (result instanceof EventLoop created) {
                    loop.complete(created);
                  }
                  return result;
                }));
  }

  private static List<ElectionBuilder> builders(Member member, SocketProvider provider)
      throws IOException {
    List<io.github.election4j.Member> members = new ArrayList<>();
    for (int port : member.ports()) {
      members.add(
          io.github.election4j.Member.of(member.nameOf(port), Election4jMember.HOST + port));
    }
    List<ElectionBuilder> builders = new ArrayList<>();
    int count = Integer.parseInt(member.option("elections", "1"));
    for (int number = 0; number < count; number++) {
      String group = "g" + number;
      builders.add(
          Election.builder(member.name())
              .group(group)
              .members(count > 1 ? io.github.election4j.Member.rankedFor(group, members) : members)
              .stateDirectory(member.data().resolve("state"))
              .yieldAfter(YIELD_AFTER)
              .transport(provider)
              .listener((at, event) -> {
                if (event instanceof ElectionEvent.LeadershipLost lost) {
                  member.mark("lost " + lost.reason());
                }
              }));
    }
    return builders;
  }
}
