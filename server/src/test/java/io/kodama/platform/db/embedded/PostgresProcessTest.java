package io.kodama.platform.db.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests behavior that depends on the machine. */
class PostgresProcessTest {

  @Test
  void shouldFlushTheDriveCacheOnMacOs() {
    assertThat(PostgresProcess.settings(5432, "Mac OS X"))
        .contains("wal_sync_method=fsync_writethrough");
    assertThat(PostgresProcess.settings(5432, "Linux"))
        .noneMatch(setting -> setting.startsWith("wal_sync_method"));
  }

  /** Ctrl-C signals the terminal's process group, so the database must run in another one. */
  @Test
  void shouldLeaveTheProcessGroupWithoutASetsidCommand(@TempDir Path path) throws Exception {
    Files.createSymbolicLink(path.resolve("perl"), Path.of("/usr/bin/perl"));
    ProcessBuilder builder =
        new ProcessBuilder(
            "/bin/sh",
            "-c",
            PostgresProcess.SUPERVISOR_SCRIPT,
            "guard",
            "perl",
            "-e",
            "print getpgrp == $$ ? 'own group' : 'shared group'");
    builder.environment().put("PATH", path.toString());
    Process guard = builder.redirectErrorStream(true).start();

    try (BufferedReader out = guard.inputReader(StandardCharsets.UTF_8)) {
      assertThat(out.readLine()).isEqualTo("own group");
    } finally {
      guard.getOutputStream().close();
      guard.waitFor();
    }
  }
}
