/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.io.IOException;

/** A seeded sequence of faults. It begins and ends with the founders' hosts as the only voters. */
enum Episode {
  /** {@link MembershipEpisodes#replace}. */
  REPLACE,
  /** {@link MembershipEpisodes#alias}. */
  ALIAS,
  /** {@link MembershipEpisodes#promote}. */
  PROMOTE,
  /** {@link HoldEpisode}. */
  HOLD,
  /** {@link StretchEpisode}. */
  STRETCH,
  /** {@link RandomEpisode}. */
  RANDOM;

  void run(EpisodeContext context) throws IOException, InterruptedException {
    switch (this) {
      case REPLACE -> MembershipEpisodes.replace(context);
      case ALIAS -> MembershipEpisodes.alias(context);
      case PROMOTE -> MembershipEpisodes.promote(context);
      case HOLD -> HoldEpisode.run(context);
      case STRETCH -> StretchEpisode.run(context);
      case RANDOM -> RandomEpisode.run(context);
    }
  }
}
