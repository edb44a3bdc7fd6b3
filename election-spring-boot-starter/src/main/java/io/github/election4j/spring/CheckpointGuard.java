/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent;
import org.crac.Context;
import org.crac.Core;
import org.crac.Resource;

/**
 * Refuses a CRaC checkpoint of a running standalone process, because all of its copies would lead.
 * This class is loaded only if org.crac is present.
 */
final class CheckpointGuard implements Resource {

  private volatile boolean isOpen = true;

  static CheckpointGuard protect(Election standalone) {
    CheckpointGuard guard = new CheckpointGuard();
    Core.getGlobalContext().register(guard);
    // CRaC refers to the guard weakly, so this listener also keeps it from being collected.
    standalone.addListener(
        (time, event) -> guard.isOpen = !(event instanceof ElectionEvent.Stopped));
    return guard;
  }

  @Override
  public void beforeCheckpoint(Context<? extends Resource> context) {
    if (isOpen) {
      throw ElectionEnvironment.refusalOfCheckpoint();
    }
  }

  @Override
  public void afterRestore(Context<? extends Resource> context) {}
}
