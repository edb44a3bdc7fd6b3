/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Auto-configuration for Spring Boot 3.5 and 4. An application uses no class of this package: it
 * sets {@code election.replicas}, and injects {@link io.github.election4j.Election}.
 */
package io.github.election4j.spring;
