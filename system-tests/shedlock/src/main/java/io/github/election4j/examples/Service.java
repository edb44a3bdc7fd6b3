/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A service without a web server. The build adds the jobs of one library. */
@SpringBootApplication
class Service {

  public static void main(String[] arguments) {
    SpringApplication.run(Service.class, arguments);
  }
}
