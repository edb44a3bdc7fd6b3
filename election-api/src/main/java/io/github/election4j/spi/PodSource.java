/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import java.io.IOException;
import java.util.List;

/**
 * Lists the pods for replicas whose list is {@code kubernetes:SELECTOR:PORT}. The artifact {@code
 * election-kubernetes} provides it as a service; programs neither call nor implement it. Creating
 * an instance must not block or fail. Thread-safe.
 *
 * <p>The message of each {@code IOException} is shown to the user, so it names the cause and the
 * remedy, and has no secret.
 *
 * @since 0.1
 */
public interface PodSource {

  /**
   * The pod in which this process runs.
   *
   * @param uid differs from that of every other pod, also of an earlier one with the same name
   * @param name its name in the namespace
   * @since 0.1
   */
  record OwnPod(String uid, String name) {}

  /**
   * One address of a pod.
   *
   * @param uid as in {@link OwnPod}
   * @param name its name in the namespace
   * @param node the name of its node
   * @param address {@code HOST:PORT}, with the host as {@link
   *     java.net.InetAddress#getHostAddress()} spells it, and an IPv6 host in brackets
   * @since 0.1
   */
  record Pod(String uid, String name, String node, String address) {}

  /**
   * Returns the pod of this process, without a request to the API server.
   *
   * @return the same in each call
   * @throws IOException if this process runs in no pod, or its pod has no credentials
   */
  OwnPod ownPod() throws IOException;

  /**
   * Lists the pods of this process's namespace in which a replica may take part. Blocks.
   *
   * <p>Safety: the answer must describe one moment during this call. A pod that an answer has shown
   * must be in each later one, for as long as a process can run in it at that address.
   *
   * <p>A source that limits the time of a call raises the limit after a call that has exceeded it
   * or was interrupted, so that a slow list succeeds when it is repeated.
   *
   * @param selector a label selector, as {@code kubectl --selector} takes it
   * @param port that of each address
   * @return one entry for each address of each pod
   * @throws java.nio.file.AccessDeniedException if the API server refuses the pod's token (status
   *     401), as it does after the pod was deleted. No other failure has this type, not even a
   *     missing permission (403) or an unreadable token file, because a leader may hand over on it
   * @throws IOException if there is no such answer for another reason
   */
  List<Pod> list(String selector, int port) throws IOException;
}
