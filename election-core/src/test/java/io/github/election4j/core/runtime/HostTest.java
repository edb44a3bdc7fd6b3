/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test has class loaders of its own, and so hosts that no other test uses. */
@DisplayName("The Host, which owns the threads that all Election instances in a process share")
class HostTest {

  /** Starts a member that is alone. Called by name, since another class loader has this class. */
  public static final class Alone {

    private Alone() {}

    /** Returns the member, which leads. */
    public static AutoCloseable start(Path state, String group) throws Exception {
      InMemoryNetwork network = new InMemoryNetwork();
      Election election =
          Clusters.configure(Election.builder("a").member("a", "a"), Clusters.QUICK)
              .group(group)
              .transport(network.transport())
              .stateDirectory(state)
              .rehearse(false)
              .start();
      assertEquals("a", election.awaitLeader(Duration.ofSeconds(20)).id());
      return () -> {
        election.close();
        network.close();
      };
    }
  }

  @TempDir private Path directory;

  private static void hang(CountDownLatch end) {
    try {
      end.await();
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  @DisplayName(
      "The shared threads can still close an Election while 200 other Election instances hang"
          + " during their close")
  void closesBesideMany() throws Exception {
    Host host = new Host(SystemPlatform.INSTANCE);
    CountDownLatch others = new CountDownLatch(1);
    CountDownLatch last = new CountDownLatch(1);
    try {
      for (int other = 0; other < 200; other++) {
        host.closePool().submit(() -> hang(others));
      }
      host.closePool().submit(last::countDown);
      assertTrue(last.await(20, TimeUnit.SECONDS));
    } finally {
      others.countDown();
      host.release();
    }
  }

  @Test
  @DisplayName(
      "A Host that has already been released still closes a failed Election asynchronously, not on"
          + " the caller's thread")
  void closesAfterItsEnd() throws Exception {
    Host host = new Host(SystemPlatform.INSTANCE);
    host.release();
    for (Thread.Builder kind : List.of(Thread.ofPlatform(), Thread.ofVirtual())) {
      CompletableFuture<Thread> ending = new CompletableFuture<>();
      Thread caller =
          kind.start(() -> host.closePool().submit(() -> ending.complete(Thread.currentThread())));
      assertNotEquals(caller, ending.get(20, TimeUnit.SECONDS));
    }
  }

  private static URLClassLoader loader() {
    URL[] places =
        Stream.of(
                HostTest.class,
                ElectionMachine.class,
                Election.class,
                InMemoryNetwork.class,
                DisplayName.class,
                org.opentest4j.AssertionFailedError.class,
                org.junit.platform.commons.JUnitException.class)
            .map(HostTest::place)
            .distinct()
            .toArray(URL[]::new);
    // Without a parent: any other loader of the JDK finds the modules that these tests run in.
    return new URLClassLoader(places, null);
  }

  /** The folder or jar that holds a class, also one that is patched into a module. */
  private static URL place(Class<?> type) {
    String file = type.getName().replace('.', '/') + ".class";
    String found = type.getResource("/" + file).toString();
    try {
      return URI.create(found.substring(0, found.length() - file.length())).toURL();
    } catch (MalformedURLException impossible) {
      throw new IllegalStateException(found, impossible);
    }
  }

  private static AutoCloseable start(ClassLoader loader, Path state, String group)
      throws Exception {
    Thread self = Thread.currentThread();
    ClassLoader own = self.getContextClassLoader();
    self.setContextClassLoader(loader);
    try {
      return (AutoCloseable)
          Class.forName(Alone.class.getName(), true, loader)
              .getMethod("start", Path.class, String.class)
              .invoke(null, state, group);
    } finally {
      self.setContextClassLoader(own);
    }
  }

  /** The threads of the elections that were started there, but for those that end by themselves. */
  private static List<String> threads(ClassLoader loader) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> loader.equals(thread.getContextClassLoader()))
        .map(Thread::getName)
        .filter(name -> !name.equals("election-log"))
        .sorted()
        .toList();
  }

  private static void awaitThreads(ClassLoader loader, String... expected) {
    Await.until(
        "the threads are " + List.of(expected),
        () -> threads(loader).equals(List.of(expected)),
        () -> threads(loader));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "All Election instances in a process share a fixed set of threads, which terminate when the"
          + " last Election is closed")
  void sharedByAll() throws Exception {
    try (URLClassLoader loader = loader()) {
      List<AutoCloseable> elections = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        elections.add(start(loader, directory, "g" + i));
      }
      awaitThreads(loader, "election-steps", "election-store", "election-store", "election-timer");
      for (AutoCloseable election : elections) {
        assertTrue(threads(loader).contains("election-timer"));
        election.close();
      }
      awaitThreads(loader);
      start(loader, directory, "again").close();
      awaitThreads(loader);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "Each class loader that loads the library has its own shared threads, which terminate"
          + " independently of other class loaders")
  void twoLoaders() throws Exception {
    try (URLClassLoader first = loader();
        URLClassLoader second = loader()) {
      AutoCloseable one = start(first, directory.resolve("one"), "g");
      AutoCloseable other = start(second, directory.resolve("other"), "g");
      awaitThreads(first, "election-steps", "election-store", "election-store", "election-timer");
      awaitThreads(second, "election-steps", "election-store", "election-store", "election-timer");
      one.close();
      awaitThreads(first);
      awaitThreads(second, "election-steps", "election-store", "election-store", "election-timer");
      other.close();
      awaitThreads(second);
    }
  }
}
