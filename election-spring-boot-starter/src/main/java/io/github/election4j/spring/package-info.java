/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Auto-configuration for Spring Boot 3.5 and 4. An application sets {@code election.replicas}, and
 * marks its jobs with {@link io.github.election4j.spring.LeaderScheduled} or injects {@link
 * io.github.election4j.Election}.
 */
package io.github.election4j.spring;
