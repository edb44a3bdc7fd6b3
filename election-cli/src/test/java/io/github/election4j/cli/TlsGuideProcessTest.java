/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.testkit.CapturedLog;
import io.github.election4j.cli.testkit.Manual;
import io.github.election4j.cli.testkit.Replicas;
import io.github.election4j.cli.testkit.Shell;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.SocketTls;
import io.github.election4j.transport.socket.SocketTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The commands in the manual's TLS guide")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class TlsGuideProcessTest {

  @RegisterExtension static final CapturedLog LOG = new CapturedLog();

  private static final String PAGE = "guide/tls.md";
  private static final Pattern VARIABLE =
      Pattern.compile("\\{name: (ELECTION_(?:GROUP|TLS_\\w+)), value: \"?(.+?)\"?}");

  /**
   * A {@code kubectl} stub that writes a Secret's files into the folder NAMESPACE/NAME, with the
   * same layout as in a pod's volume.
   */
  private static final String KUBECTL =
      """
      kubectl() {
        test "$1 $2 $3" = 'create secret generic'
        secret=${5#--namespace=}/$4
        shift 5
        mkdir -p "$secret/..data"
        for option; do
          file=${option#--from-file=}
          cp "$file" "$secret/..data"
          ln -s "..data/$file" "$secret/$file"
        done
      }
      """;

  @TempDir private Path folder;

  @Test
  @DisplayName(
      "With the certificates that the TLS guide creates, an operator can send an admin command to"
          + " a member")
  void operatorCommandsMember() throws Exception {
    Shell shell = new Shell(folder);
    String printed = shell.run(Manual.read("examples/tls/certificates.sh"));
    assertTrue(printed.matches("(?s).*=([0-9A-F]{2}:){31}[0-9A-F]{2}\\n"), printed);

    String port = Integer.toString(FreePorts.next());
    String output = shell.run(inOneGo(Manual.block(PAGE, "election resign").replace("7400", port)));
    assertTrue(output.matches("'a' leads term \\d+\\n"), output);
  }

  @ParameterizedTest
  @CsvSource({"spring.yaml, default", "java.yaml, shop", "replicas.yaml, default"})
  @DisplayName(
      "Replicas that use the Kubernetes Secret from the TLS guide elect a leader, and fail"
          + " over when that leader stops")
  void secretServesAllReplicas(String manifest, String namespace) throws Exception {
    String commands = Manual.block(PAGE, "kubectl create secret");
    new Shell(folder).run(KUBECTL + commands.replace("=default\n", "=" + namespace + "\n"));
    Map<String, String> variables = variables(manifest, namespace);
    String group = variables.get("ELECTION_GROUP");
    SocketTls tls =
        SocketTls.builder()
            .certificate(
                Path.of(variables.get("ELECTION_TLS_CERT")),
                Path.of(variables.get("ELECTION_TLS_KEY")))
            .authority(Path.of(variables.get("ELECTION_TLS_CA")))
            .build();
    try (Replicas replicas =
        new Replicas(
            (address, builder) ->
                builder.group(group).transport(SocketTransport.builder().tls(tls).build()))) {
      replicas.start(3);
      replicas.stop(replicas.awaitSettled());
      replicas.start(1);
      replicas.awaitSettled();
    }
  }

  /**
   * Returns the environment variables that a pod in {@code namespace} would have: the group from
   * the manifest, and the TLS files from the guide.
   */
  private Map<String, String> variables(String manifest, String namespace) throws IOException {
    String fields = Manual.block(PAGE, "secretName");
    String mount = find("mountPath: ([^,}]+)", fields);
    Path secret = folder.resolve(namespace).resolve(find("secretName: ([^,}]+)", fields));
    String pod = Manual.read("examples/kubernetes/" + manifest) + fields;
    return VARIABLE
        .matcher(pod.replace("$(POD_NAMESPACE)", namespace).replace(mount, secret.toString()))
        .results()
        .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2)));
  }

  private static String find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  /**
   * Turns the guide's commands into a script that runs unattended. The script repeats {@code
   * election resign} until the member is running, and then stops the member.
   */
  private static String inOneGo(String commands) {
    return commands
        .replace(" &\n", " > events & member=$!\n")
        .replaceAll(
            "(?m)^election resign.*$",
            "until $0; do sleep 0.1; done\nkill \\$member\nwait \\$member");
  }
}
