/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.transport.socket.SocketTransport;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.Callable;

/**
 * The socket transport with a {@link HoldPoint} at each call across the SPI. Dynamic proxies
 * forward every method, so the library behaves as without them even when the SPI gains a method.
 */
final class InstrumentedTransport {

  @FunctionalInterface
  private interface Interceptor {
    /** May replace {@code arguments} before it calls {@code target}. */
    Object intercept(String method, Object[] arguments, Callable<Object> target) throws Exception;
  }

  /** Set on the threads on which the transport has delivered a request or a reply. */
  private static final ThreadLocal<Boolean> TRANSPORT_THREAD = ThreadLocal.withInitial(() -> false);

  private InstrumentedTransport() {}

  static TransportProvider provider() {
    return proxy(
        TransportProvider.class,
        new SocketTransport(),
        (method, arguments, target) ->
            method.equals("open")
                ? transport((NonBlockingTransport) target.call())
                : target.call());
  }

  private static NonBlockingTransport transport(NonBlockingTransport transport) {
    return proxy(
        NonBlockingTransport.class,
        transport,
        (method, arguments, target) -> {
          switch (method) {
            case "serve" -> arguments[0] = handler((RequestHandler) arguments[0]);
            case "send" -> {
              arguments[3] = receiver((ReplyReceiver) arguments[3]);
              if (!TRANSPORT_THREAD.get()) {
                HoldPoint.onSend();
              }
            }
            default -> {}
          }
          return target.call();
        });
  }

  private static ReplyReceiver receiver(ReplyReceiver receiver) {
    return proxy(
        ReplyReceiver.class,
        receiver,
        (method, arguments, target) -> {
          switch (method) {
            case "replied" -> {
              TRANSPORT_THREAD.set(true);
              HoldPoint.onReply();
            }
            case "repliedAgain" -> HoldPoint.onRepeatedReply();
            default -> {}
          }
          return target.call();
        });
  }

  private static RequestHandler handler(RequestHandler handler) {
    return proxy(
        RequestHandler.class,
        handler,
        (method, arguments, target) -> {
          if (method.equals("receive")) {
            arguments[2] = answer((RequestHandler.Answer) arguments[2]);
            TRANSPORT_THREAD.set(true);
            HoldPoint.onRequest();
          }
          return target.call();
        });
  }

  private static RequestHandler.Answer answer(RequestHandler.Answer answer) {
    return proxy(
        RequestHandler.Answer.class,
        answer,
        (method, arguments, target) -> {
          if (!method.equals("replyAgain")) {
            return target.call();
          }
          arguments[1] = inOrder(HoldPoint::onRepeatedRequest, (Runnable) arguments[1]);
          return inOrder(HoldPoint::onEndRepetition, (Runnable) target.call());
        });
  }

  private static Runnable inOrder(Runnable first, Runnable second) {
    return () -> {
      first.run();
      second.run();
    };
  }

  private static <T> T proxy(Class<T> type, T target, Interceptor interceptor) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          try {
            return interceptor.intercept(
                method.getName(), arguments, () -> method.invoke(target, arguments));
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
