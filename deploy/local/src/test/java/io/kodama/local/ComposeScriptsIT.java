package io.kodama.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the entry points of Docker Compose on volumes that have lost a file. */
@Tag("system")
class ComposeScriptsIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir private Path folder;

  @Test
  void shouldKeepStandbyDataWithoutVersionFile() throws IOException {
    Path table = Files.createFile(folder.resolve("table"));

    assertThatThrownBy(
            () ->
                SystemPrograms.output(
                    TIMEOUT, Map.of("PGDATA", folder.toString()), "sh", "../compose/standby.sh"))
        .hasMessageContaining("PG_VERSION is missing");
    assertThat(table).exists();
  }

  @Test
  void shouldRestorePasswordFromItsCopy() throws IOException {
    for (String volume :
        List.of("postgres", "owner", "servers", "redis", "rabbitmq", "s3", "relay", "grafana")) {
      Files.createDirectory(folder.resolve(volume));
    }
    Files.writeString(folder.resolve("servers/db-password"), "missing");
    Files.writeString(folder.resolve("servers/rabbitmq-password"), "truncated");
    Files.writeString(folder.resolve("rabbitmq/password"), "trunc");

    SystemPrograms.output(TIMEOUT, Map.of(), "sh", "../compose/secrets.sh", folder.toString());

    assertThat(folder.resolve("postgres/password")).hasContent("missing");
    assertThat(folder.resolve("rabbitmq/user.conf")).content().contains("truncated");
  }
}
