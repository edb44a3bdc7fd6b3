/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.report;

import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class ReportService {

  public static void main(String[] arguments) {
    SpringApplication.run(ReportService.class, arguments);
  }

  @Bean
  Reports reports() {
    return term -> LoggerFactory.getLogger(Reports.class).info("Wrote a report in term {}", term);
  }
}
