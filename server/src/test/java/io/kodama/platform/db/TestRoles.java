package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.local.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;

/** Creates the roles of {@code deploy/postgres/roles.sql} with {@code psql}, as documented. */
public final class TestRoles {

  public static final String OWNER = "chat_owner";
  public static final String SERVERS = "chat";

  private static final Path ROLES = Path.of("..", "deploy", "postgres", "roles.sql");

  private TestRoles() {}

  /** Creates both roles with the passwords in the given files. */
  public static void create(PostgresServer postgres, Path ownerPassword, Path serversPassword)
      throws IOException, InterruptedException {
    ProcessBuilder psql =
        new ProcessBuilder(
            "psql",
            "--no-psqlrc",
            "--quiet",
            "--host=127.0.0.1",
            "--port=" + postgres.port(),
            "--username=" + postgres.user(),
            "--dbname=postgres",
            "--set=owner=" + OWNER,
            "--set=servers=" + SERVERS,
            "--file=" + ROLES);
    psql.environment().put("KODAMA_DB_OWNER_PASSWORD_FILE", ownerPassword.toString());
    psql.environment().put("KODAMA_DB_PASSWORD_FILE", serversPassword.toString());
    assertThat(psql.inheritIO().start().waitFor()).isZero();
  }
}
