package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.api.CoreStores;
import io.kodama.local.PostgresServer;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.runtime.StartupException;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.POSTGRESQL)
class StoresIT {

  @TempDir private Path folder;

  @Test
  void shouldSuggestFixWhenDatabaseIsUnreachable() {
    PostgresServer postgres = PostgresServer.temporary(folder);

    assertThatThrownBy(() -> open(postgres, Duration.ofMillis(250)))
        .isInstanceOf(StartupException.class)
        .hasMessage(
            "PostgreSQL at %s cannot be reached (Connection refused). Start it, or correct db.url.",
            postgres.jdbcUrl());
  }

  @Test
  void shouldWaitForADatabaseThatIsStillStarting() {
    try (PostgresServer postgres = PostgresServer.temporary(folder)) {
      CompletableFuture<Boolean> opened =
          CompletableFuture.supplyAsync(() -> canBeOpened(postgres), Thread::startVirtualThread);
      postgres.start();

      assertThat(opened.join()).isTrue();
    }
  }

  private static boolean canBeOpened(PostgresServer postgres) {
    try (CoreStores stores = open(postgres, Duration.ofMinutes(1))) {
      return stores.users().findCredentials("nobody").isEmpty();
    } catch (StartupException e) {
      return false;
    }
  }

  private static CoreStores open(PostgresServer postgres, Duration timeout)
      throws StartupException {
    return DatabaseStartup.open(
        new DbConfig(postgres.jdbcUrl() + "?loginTimeout=5", postgres.user(), "", 4, timeout),
        timeout,
        () -> 1);
  }
}
