/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.cli.console.Json;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.ControlReply.StatusReply;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The members of one group.
 *
 * @param source the leader's status reply or, if no leader replied, the reply with the newest
 *     configuration
 */
record GroupMembers(ClusterReport report, Optional<StatusReply> source) {

  static GroupMembers query(Client client) throws InterruptedException {
    ClusterReport report = client.queryAll();
    return new GroupMembers(
        report,
        client
            .queryLeader(report.namedLeader())
            .or(() ->
                report.replies().stream()
                    .max(Comparator.comparing(reply -> reply.configuration().id()))));
  }

  boolean isLed() {
    return source.filter(ClusterReport::leads).isPresent();
  }

  Json toJson(Json json) {
    json.put("leader", source.filter(ClusterReport::leads).flatMap(StatusReply::leader));
    source.ifPresent(status ->
        json.put("term", status.term(), "configuration", status.configuration().id())
            .put("members", toJson(status.configuration().members())));
    return json;
  }

  static List<Json> toJson(List<ConfigurationMember> members) {
    return members.stream()
        .map(member ->
            new Json()
                .put("id", member.id(), "address", member.address())
                .put("kind", member.kind().word())
                .put("priority", member.priority()))
        .toList();
  }
}
