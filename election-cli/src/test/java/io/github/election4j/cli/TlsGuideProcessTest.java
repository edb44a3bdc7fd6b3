/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.cluster.LoopbackPorts;
import io.github.election4j.cli.testkit.CapturedLog;
import io.github.election4j.cli.testkit.Replicas;
import io.github.election4j.cli.testkit.Shell;
import io.github.election4j.transport.socket.SocketTls;
import io.github.election4j.transport.socket.SocketTransport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The guide to TLS")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class TlsGuideProcessTest {

  @RegisterExtension static final CapturedLog LOG = new CapturedLog();

  private static final Pattern BLOCK = Pattern.compile("(?sm)^```(sh|text)\\n(.*?)^```$");

  private static final Path PAGE = Path.of("..", "module-info-docs", "guide/tls.md");
  private static final Pattern FOR_REPLICAS =
      Pattern.compile("(?sm)^## One certificate for all replicas$.*?(?=^## )");

  /** Puts the files of a Secret into a folder of its name, as a pod would see them. */
  private static final String KUBECTL =
      """
      kubectl() {
        test "$1 $2 $3" = 'create secret generic'
        secret=$4
        shift 4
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
  @DisplayName("gives what it says when its commands run, one block after the other")
  void works() throws Exception {
    String page = FOR_REPLICAS.matcher(Files.readString(PAGE)).replaceFirst("");
    String port = Integer.toString(LoopbackPorts.find(1).getFirst());
    Shell shell = new Shell(folder);
    String output = "";
    int commands = 0;
    Matcher blocks = BLOCK.matcher(page);
    while (blocks.find()) {
      String text = blocks.group(2).replace("7400", port);
      if (blocks.group(1).equals("sh")) {
        output = shell.run(inOneGo(text));
        commands++;
      } else {
        assertEquals(text.replaceAll("\\d+", "N"), output.replaceAll("\\d+", "N"));
      }
    }
    assertEquals(5, commands);
    assertTrue(output.matches(".*=([0-9A-F]{2}:){31}[0-9A-F]{2}\\n"), output);
  }

  @Test
  @DisplayName("makes a Secret with which replicas elect, and replace their leader")
  void secretServesAllReplicas() throws Exception {
    String section = find(FOR_REPLICAS, Files.readString(PAGE), 0);
    new Shell(folder).run(KUBECTL + find(BLOCK, section, 2));
    SocketTls tls =
        SocketTls.builder()
            .certificate(mounted(section, "CERT"), mounted(section, "KEY"))
            .authority(mounted(section, "CA"))
            .build();
    try (Replicas replicas =
        new Replicas(
            (address, builder) -> builder.transport(SocketTransport.builder().tls(tls).build()))) {
      replicas.start(3);
      replicas.stop(replicas.awaitSettled());
      replicas.start(1);
      replicas.awaitSettled();
    }
  }

  /** The file of the Secret that a variable of the manifest names. */
  private Path mounted(String section, String variable) {
    Path mount = Path.of(find(Pattern.compile("mountPath: ([^,}]+)"), section, 1));
    Path file =
        Path.of(find(Pattern.compile("ELECTION_TLS_" + variable + ", value: (.+)}"), section, 1));
    String secret = find(Pattern.compile("secretName: ([^,}]+)"), section, 1);
    return folder.resolve(secret).resolve(mount.relativize(file));
  }

  private static String find(Pattern pattern, String text, int group) {
    return pattern.matcher(text).results().findFirst().orElseThrow().group(group);
  }

  /** People wait until the member runs before they go on, and end it when they like. */
  private static String inOneGo(String commands) {
    return commands
        .replace(" &\n", " > events & member=$!\n")
        .replaceAll(
            "(?m)^election resign.*$",
            "until $0; do sleep 0.1; done\nkill \\$member\nwait \\$member");
  }
}
