/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Lists the pods of replicas by asking the Kubernetes API server, for a replica list of the form
 * {@code kubernetes:SELECTOR:PORT}. It is enough to put this module on the module path or class
 * path. The pod's service account must be allowed to list the pods of its namespace. The module
 * writes nothing to the API server.
 *
 * <p>The address of the API server is taken from the environment variables {@code
 * KUBERNETES_SERVICE_HOST} and {@code KUBERNETES_SERVICE_PORT}. The files {@code token} and {@code
 * ca.crt} are read from {@code /var/run/secrets/kubernetes.io/serviceaccount}, or from the
 * directory in the system property {@code io.github.election4j.kubernetes.serviceAccount}. They are
 * read again for each request, and no proxy is used.
 *
 * <p><b>Requests.</b> At rest an election lists the pods three times a minute, however many
 * replicas it has, and a leader without other members lists them every second. While the list
 * differs from the members, the leader lists the pods every 1 to 10 s. A voter also lists them when
 * a pod has joined. A replica that waits for a leader lists them every second, and backs off to
 * every 10 s. Once that replica's own pod is listed, its interval is at least 100 ms for each
 * listed pod, except for the requests that complete a bootstrap. The elections of one process do
 * not share their requests. The command {@code election health} makes no request, unless it is
 * given the name of a pod.
 *
 * <p><b>Limits.</b> A list may have 1,000 unfinished pods and 64 MiB. The deadline for a whole list
 * is 4 s at first. After a slow reply or a missed deadline, the next list gets twice as long as
 * that attempt took, up to 60 s. Each connection must be established within 2 s. If a reply with
 * the status 429 or 5xx gives a number of seconds in {@code Retry-After}, that wait is obeyed for
 * up to 60 s.
 *
 * <p><b>Names.</b> The log and the health show a replica as {@code POD/ADDRESS} if the name of its
 * pod is known. An observer, for example, may not know the pods that were created after it joined.
 * A replica's id, as used in the API and in events, is derived from the address alone.
 *
 * @provides io.github.election4j.spi.PodSource that asks the API server
 */
module io.github.election4j.kubernetes {
  requires io.github.election4j;

  provides io.github.election4j.spi.PodSource with
      io.github.election4j.kubernetes.KubernetesPodSource;
}
