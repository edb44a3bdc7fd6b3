/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.Member;
import io.github.election4j.internal.records.RecordCodec;
import io.github.election4j.internal.records.RecordMessage;
import io.github.election4j.spi.EnvelopeTransport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.Await;
import io.github.election4j.wire.Envelope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The member's only peer never starts, so the member stays in term 0 and saves no vote. */
@DisplayName("A member with a real state directory")
class PersistentMemberTest {

  private static final Member SELF = Member.of("a", "a");
  private static final Member PEER = Member.of("b", "b");

  private final DirectBytes direct = new DirectBytes();

  @TempDir private Path folder;

  private Election start() {
    return Election.builder("a")
        .settings(Clusters.CALM)
        .members(List.of(SELF, PEER))
        .stateDirectory(folder.resolve("a"))
        .rehearse(false)
        .transport(direct)
        .start();
  }

  @Test
  @DisplayName("After a restart, a member's replies about job records have its new incarnation")
  void incarnationInEnvelopes() throws Exception {
    RecordMessage read =
        new RecordMessage(
            RecordMessage.Kind.READ, 0, 0, 0, new RecordMessage.Memory(0, 0), List.of(), 0);
    direct.caller = direct.caller.asMember();
    for (long incarnation = 1; incarnation <= 2; incarnation++) {
      try (Election election = start();
          EnvelopeTransport peer =
              (EnvelopeTransport) direct.open(new TransportContext("default", PEER, 1))) {
        Envelope reply =
            peer.exchange(SELF, RecordCodec.encode("b", 11, read), Await.TIMEOUT).get();
        assertEquals(incarnation, RecordCodec.decode(reply).incarnation(), election::toString);
      }
    }
  }

  @Test
  @Tag("thorough")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs file keys")
  @DisplayName("An idle member notices that its vote file was replaced")
  void replacedVoteFile() throws IOException {
    try (Election election = start()) {
      Path votes = folder.resolve("a/votes");
      Files.move(
          Files.copy(votes, folder.resolve("backup")), votes, StandardCopyOption.REPLACE_EXISTING);

      Await.until(
          "it reports the fault",
          () ->
              election
                  .health()
                  .detail()
                  .matches(".*cannot save a vote.* joining .*members replace.*"),
          election::health);
    }
  }
}
