/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import java.io.IOException;
import java.util.List;

/**
 * Lists the pods for replicas whose replica list is {@code kubernetes:SELECTOR:PORT}. The artifact
 * {@code election-kubernetes} provides this interface as a service; applications neither call nor
 * implement it. Creating an instance must not block or fail. Thread-safe.
 *
 * <p>The message of an {@code IOException} may be shown to the user, so the message must state the
 * cause and the remedy, and must not contain secrets.
 *
 * @since 0.1
 */
public interface PodSource {

  /**
   * The pod in which this process runs.
   *
   * @param uid the pod's unique id, which differs even from the id of an earlier pod with the same
   *     name
   * @param name the pod's name in the namespace
   * @since 0.1
   */
  record OwnPod(String uid, String name) {}

  /**
   * One address of a pod.
   *
   * @param uid as in {@link OwnPod}
   * @param name the pod's name in the namespace
   * @param node the name of the pod's node
   * @param address {@code HOST:PORT}, with the host as {@link
   *     java.net.InetAddress#getHostAddress()} formats it, and an IPv6 host in brackets
   * @since 0.1
   */
  record Pod(String uid, String name, String node, String address) {}

  /**
   * Returns the pod in which this process runs, without a request to the API server.
   *
   * @return the pod, which is the same in each call
   * @throws IOException if the pod cannot be identified, for example because this process is not
   *     running in a pod, or its pod has no credentials
   */
  OwnPod ownPod() throws IOException;

  /**
   * Lists the pods in this process's namespace that may be running a replica. Blocks while waiting
   * for the API server.
   *
   * <p>For safety, the result must be a snapshot of one instant during this call. A pod that has
   * appeared in a result must appear in every later result, for as long as its labels match the
   * selector and a process can run in the pod at that address.
   *
   * <p>If an implementation limits the time for which it waits for the list, it should raise that
   * limit after a call that has timed out or was interrupted, so that a slow request can succeed
   * when it is retried.
   *
   * @param selector a label selector, in the syntax of {@code kubectl --selector}
   * @param port the port to use in each address
   * @return one entry for each address of each pod
   * @throws java.nio.file.AccessDeniedException if the API server refuses the pod's token (status
   *     401), for example after the pod has been deleted. No other failure has this type, not even
   *     a missing permission (403) or an unreadable token file, because a leader may hand over in
   *     response to this exception
   * @throws IOException if the pods cannot be listed for any other reason
   */
  List<Pod> list(String selector, int port) throws IOException;
}
