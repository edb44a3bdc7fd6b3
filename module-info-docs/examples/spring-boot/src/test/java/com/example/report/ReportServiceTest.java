/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.report;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.TestPropertySource;

@SpringBootTest
class ReportServiceTest {

  @Test
  void leads(@Autowired Election election) {
    assertTrue(election.isLeader());
  }

  @Nested
  @TestPropertySource(properties = "spring.application.name=other")
  class InASecondContext {

    @Test
    void leadsToo(@Autowired Election election) {
      assertTrue(election.isLeader());
    }
  }
}
