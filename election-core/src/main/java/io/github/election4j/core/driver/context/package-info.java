/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The objects that a driver's components share, such as its executor, view and listener. Only
 * {@link io.github.election4j.core.driver.context.LeaseReader} can make a thread wait, and its
 * comment says which threads.
 */
package io.github.election4j.core.driver.context;
