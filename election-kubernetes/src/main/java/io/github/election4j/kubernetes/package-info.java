/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * A client for one request of the Kubernetes API: the list of pods.
 *
 * <p>{@code KubernetesPodSource} asks {@code ApiServer} for each page, with the credentials of
 * {@code ServiceAccount}. A reply streams through {@code HttpResponse} and {@code JsonReader} into
 * {@code PodList}, and {@code PodItem} decides whether a pod counts.
 *
 * <p>The JDK's HTTP clients are not used: {@code java.net.http} adds a module and threads, and
 * {@code HttpURLConnection} logs the header with the token.
 *
 * <p>Malformed input is a {@link java.net.ProtocolException}, whose message never quotes the input,
 * because that may hold the token. The message of every {@code IOException} that leaves this
 * package is the end of a sentence for the user, and stays the same while its cause does, so that
 * the log can count repetitions. Only the deadline in the message about a slow reply changes, until
 * it has reached its limit.
 */
package io.github.election4j.kubernetes;
