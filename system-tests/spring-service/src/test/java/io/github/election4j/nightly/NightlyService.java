/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The application of the page "A nightly job". */
@SpringBootApplication
class NightlyService {}
