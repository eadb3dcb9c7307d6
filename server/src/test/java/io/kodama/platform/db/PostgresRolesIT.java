package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.local.PostgresServer;
import io.kodama.platform.config.DbConfig;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the roles of {@code deploy/postgres/roles.sql}: the owner of the schema, and the servers
 * that use it.
 */
@Tag("system")
@Requires(Program.POSTGRESQL)
class PostgresRolesIT {

  @Test
  void shouldAllowServerRoleToChangeOnlyRows(@TempDir Path folder) throws Exception {
    Path secret = Files.writeString(folder.resolve("secret"), "sesame");
    try (PostgresServer postgres = PostgresServer.temporary(folder.resolve("postgres"))) {
      postgres.start();
      TestRoles.create(postgres, secret, secret);

      try (ChatDatabase owners = as(TestRoles.OWNER, postgres);
          ChatDatabase servers = as(TestRoles.SERVERS, postgres)) {
        assertThatThrownBy(new SchemaMigrator(servers)::migrate)
            .isInstanceOf(OutdatedSchemaException.class)
            .hasMessageContaining("Run `kodama migrate`");
        new SchemaMigrator(owners).migrate();
        new SchemaMigrator(servers).migrate();

        assertThat(servers.installation().getOrSet("a", "b")).isEqualTo("b");
        assertThatThrownBy(() -> execute(servers, "CREATE TABLE mine (x int)"))
            .hasMessageContaining("permission denied for schema public");
        assertThatThrownBy(() -> execute(servers, "DROP TABLE messages"))
            .hasMessageContaining("must be owner of table messages");
      }
    }
  }

  private static ChatDatabase as(String user, PostgresServer postgres) {
    return new ChatDatabase(
        new DbConfig(postgres.jdbcUrl(), user, "sesame", 2, Duration.ofSeconds(60)));
  }

  private static boolean execute(ChatDatabase database, String sql) {
    return database.transact(
        "test",
        connection -> {
          try (var statement = connection.prepareStatement(sql)) {
            return statement.execute();
          }
        });
  }
}
