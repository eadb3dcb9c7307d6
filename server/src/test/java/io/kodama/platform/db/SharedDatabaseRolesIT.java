package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.preflight.Requirement;
import io.kodama.platform.preflight.UnmetRequirement;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code roles.sql} without a superuser, beside another application, on the bundled
 * PostgreSQL.
 */
@Tag("system")
@Requires(Program.POSTGRESQL)
class SharedDatabaseRolesIT {

  private static final String PASSWORD = "sesame";

  private final DbConfig superuser = TestPostgres.emptyDatabase();
  private final String name = TestSql.databaseName(superuser);

  @TempDir private Path folder;

  @BeforeEach
  void createOtherApplication() throws SQLException {
    TestSql.run(
        superuser,
        """
    CREATE ROLE %1$s_admin LOGIN CREATEROLE PASSWORD '%2$s';
    CREATE ROLE %1$s_other LOGIN PASSWORD '%2$s';
    CREATE TABLE invoices ();
    ALTER TABLE invoices OWNER TO %1$s_other
    """
            .formatted(name, PASSWORD));
  }

  @AfterEach
  void assertOtherApplicationIsUnaffected() throws SQLException {
    assertThat(TestSql.run(as("other"), "SELECT count(*) FROM invoices")).isEqualTo("0");
    assertThatThrownBy(() -> TestSql.run(as("servers"), "DELETE FROM public.invoices"))
        .hasMessageContaining("permission denied");
  }

  @Test
  void shouldCreateANamedSchemaAndRestoreItsPrivileges() throws Exception {
    TestSql.run(superuser, "GRANT CREATE ON DATABASE %1$s TO %1$s_admin".formatted(name));
    runScript(as("admin"), "chat", 0);
    try (Database owner = new Database(as("owner"))) {
      new SchemaMigrator(owner).migrate();
    }
    assertThat(unmet()).doesNotContain(Requirement.PRIVILEGES, Requirement.SCHEMA);

    TestSql.run(
        superuser,
        "REVOKE ALL ON chat.users FROM %s_servers; REVOKE ALL ON ALL ROUTINES IN SCHEMA chat FROM PUBLIC, %s_servers"
            .formatted(name, name));
    assertThat(unmet()).contains(Requirement.PRIVILEGES);
    runScript(as("admin"), "chat", 0);
    assertThat(unmet()).doesNotContain(Requirement.PRIVILEGES);
  }

  @Test
  void shouldPrintTheStatementsThatNeedTheOwnerOfTheDatabase() throws Exception {
    String error = runScript(as("admin"), "Team Chat", 3);

    TestSql.run(superuser, error.replaceFirst("(?s).*repeat the script: ([^\\n]*).*", "$1"));
    runScript(as("admin"), "Team Chat", 0);

    TestSql.run(as("owner"), "CREATE TABLE notes ()");
    assertThat(TestSql.run(as("servers"), "SELECT count(*) FROM notes")).isEqualTo("0");
  }

  @Test
  void shouldGrantNothingOnOtherTablesInTheSameSchema() throws Exception {
    assertThat(runScript(superuser, "public", 0)).isEmpty();
  }

  private List<Requirement> unmet() {
    return DatabasePreflight.run(as("servers")).unmet().stream()
        .map(UnmetRequirement::requirement)
        .toList();
  }

  private DbConfig as(String role) {
    return TestSql.as(name + "_" + role, PASSWORD, superuser);
  }

  private String runScript(DbConfig user, String schema, int expectedStatus) throws Exception {
    String password = Files.writeString(folder.resolve("password"), PASSWORD).toString();
    ProcessBuilder psql =
        new ProcessBuilder(
            "psql",
            "--no-psqlrc",
            "--quiet",
            "--dbname=" + user.url().substring("jdbc:".length()),
            "--username=" + user.user(),
            "--set=owner=" + as("owner").user(),
            "--set=servers=" + as("servers").user(),
            "--set=schema=" + schema,
            "--file=../deploy/postgres/roles.sql");
    psql.environment().put("PGPASSWORD", user.password());
    psql.environment().put("KODAMA_DB_OWNER_PASSWORD_FILE", password);
    psql.environment().put("KODAMA_DB_PASSWORD_FILE", password);
    Process process = psql.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(expectedStatus);
    return output;
  }
}
