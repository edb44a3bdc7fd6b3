/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Location;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.LocatableEvent;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.EventRequestManager;
import com.sun.jdi.request.StepRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds one thread of a member process by JDI while the others run, as a scheduler may. The process
 * connects to the judge, so it has no open debug port. No method may be called while the process is
 * paused: it would block.
 */
final class Debugger {

  private static final String LIBRARY_CLASSES = "io.github.election4j.*";
  private static final String JUDGE_CLASSES = Debugger.class.getPackageName() + ".*";
  private static final Duration ACCEPT_TIMEOUT = Duration.ofMinutes(1);

  @FunctionalInterface
  interface Launcher {
    void launch(String agentOption) throws IOException;
  }

  private final VirtualMachine vm;

  private Debugger(VirtualMachine vm) {
    this.vm = vm;
  }

  /** Lets {@code launcher} start a JVM with the given option, and waits for its connection. */
  static Debugger launch(Launcher launcher) throws IOException {
    ListeningConnector connector =
        Bootstrap.virtualMachineManager().listeningConnectors().stream()
            .filter(each -> each.name().equals("com.sun.jdi.SocketListen"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    arguments.get("localAddress").setValue("127.0.0.1");
    arguments.get("port").setValue("0");
    arguments.get("timeout").setValue(Long.toString(ACCEPT_TIMEOUT.toMillis()));
    try {
      String address = connector.startListening(arguments);
      try {
        String port = address.substring(address.lastIndexOf(':') + 1);
        launcher.launch("-agentlib:jdwp=transport=dt_socket,suspend=n,address=127.0.0.1:" + port);
        return new Debugger(connector.accept(arguments));
      } finally {
        connector.stopListening(arguments);
      }
    } catch (IllegalConnectorArgumentsException wrong) {
      throw new IllegalStateException(wrong);
    }
  }

  /**
   * Runs {@code trigger}, and holds the next thread that reaches {@code point} after {@code steps}
   * further lines of library code. The thread stays held until {@link #release}.
   *
   * @return the line at which the thread is held; empty if none got there within {@code timeout}
   */
  Optional<String> hold(HoldPoint point, int steps, Runnable trigger, Duration timeout)
      throws InterruptedException {
    try {
      ReferenceType points = vm.classesByName(HoldPoint.class.getName()).getFirst();
      Location location = points.methodsByName(point.method).getFirst().location();
      EventRequest breakpoint =
          enable(vm.eventRequestManager().createBreakpointRequest(location), 1);
      trigger.run();
      Optional<LocatableEvent> held = await(breakpoint, timeout);
      if (held.isPresent()) {
        held = step(held.get().thread(), steps, timeout);
      }
      if (held.isEmpty()) {
        release();
      }
      return held.map(event -> event.location().toString());
    } catch (VMDisconnectedException ended) {
      // MemberJvm reports the end of the process.
      return Optional.empty();
    }
  }

  private Optional<LocatableEvent> step(ThreadReference thread, int steps, Duration timeout)
      throws InterruptedException {
    StepRequest request =
        vm.eventRequestManager()
            .createStepRequest(thread, StepRequest.STEP_LINE, StepRequest.STEP_INTO);
    request.addClassFilter(LIBRARY_CLASSES);
    request.addClassExclusionFilter(JUDGE_CLASSES);
    enable(request, steps);
    thread.resume();
    return await(request, timeout);
  }

  private static EventRequest enable(EventRequest request, int count) {
    request.addCountFilter(count);
    request.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
    request.enable();
    return request;
  }

  private Optional<LocatableEvent> await(EventRequest request, Duration timeout)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (long left = timeout.toMillis();
        left > 0;
        left = (deadline - System.nanoTime()) / 1_000_000) {
      EventSet events = vm.eventQueue().remove(left);
      if (events == null) {
        break;
      }
      for (Event event : events) {
        if (request.equals(event.request())) {
          return Optional.of((LocatableEvent) event);
        }
      }
      events.resume();
    }
    return Optional.empty();
  }

  /** Resumes the held thread, and any that reached a request after {@link #hold} had timed out. */
  void release() {
    try {
      EventRequestManager requests = vm.eventRequestManager();
      requests.deleteAllBreakpoints();
      requests.deleteEventRequests(List.copyOf(requests.stepRequests()));
      vm.resume();
    } catch (VMDisconnectedException ended) {
      // No thread is left to resume.
    }
  }
}
