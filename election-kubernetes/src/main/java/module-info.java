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
 * directory in the system property {@code io.github.election4j.kubernetes.serviceAccount}.
 *
 * @provides io.github.election4j.spi.PodSource that asks the API server
 */
module io.github.election4j.kubernetes {
  requires io.github.election4j;

  provides io.github.election4j.spi.PodSource with
      io.github.election4j.kubernetes.KubernetesPodSource;
}
