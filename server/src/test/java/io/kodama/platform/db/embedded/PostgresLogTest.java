package io.kodama.platform.db.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresLogTest {

  @TempDir private Path folder;
  private PostgresLog log;

  @BeforeEach
  void begin() throws IOException {
    Path file = Files.writeString(folder.resolve("log"), "x UTC [1] FATAL:  of another day\n");
    log = PostgresLog.of(file);
  }

  @Test
  void shouldReturnFailureReasonOfCurrentRunOnly() throws IOException {
    write(
        """
        2026-12-18 23:00:00.123 UTC [7] LOG:  starting PostgreSQL 18.6
        2026-12-18 23:00:00.124 UTC [7] FATAL:  database files are incompatible with server
        2026-12-18 23:00:00.124 UTC [7] DETAIL:  The data directory was initialized by version 17.
        2026-12-18 23:00:00.125 UTC [7] FATAL:  a consequence
        """);

    assertThat(log.failureReason())
        .isEqualTo(
            "database files are incompatible with server (The data directory was initialized by version 17)");
    assertThat(log.reportsPortInUse()).isFalse();
  }

  @Test
  void shouldDetectPortInUse() throws IOException {
    write(
        """
        x UTC [7] LOG:  could not bind IPv4 address "127.0.0.1": Address already in use
        x UTC [7] FATAL:  could not create any TCP/IP sockets
        """);

    assertThat(log.reportsPortInUse()).isTrue();
  }

  @Test
  void shouldFallBackToLastLineOfOtherProgram() throws IOException {
    write("setsid: failed to execute postgres: Permission denied\n");

    assertThat(log.failureReason())
        .isEqualTo("setsid: failed to execute postgres: Permission denied");
  }

  private void write(String lines) throws IOException {
    Files.writeString(log.file(), lines, StandardOpenOption.APPEND);
  }
}
