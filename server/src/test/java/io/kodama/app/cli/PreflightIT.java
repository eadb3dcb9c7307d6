package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.app.TestStandalone;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.local.PgBouncerServer;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.DatabasePreflight;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.TestSql;
import io.kodama.platform.preflight.Requirement;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shared PostgreSQL of these tests has fsync and full_page_writes off. */
@Tag("system")
class PreflightIT {

  private static final String IGNORE_DURABILITY = "preflight: {ignore: [fsync, full_page_writes]}";

  @TempDir private Path folder;

  private Path config(DbConfig database, String more) throws IOException {
    return TestStandalone.configFile(folder.resolve("data"), database, more);
  }

  @Test
  void shouldNameEachRequirementAndLeaveANewDatabaseEmpty() throws Exception {
    DbConfig database = TestPostgres.emptyDatabase();
    DbConfig other = TestPostgres.emptyDatabase();
    String name = TestSql.databaseName(database);
    TestSql.run(other, "DROP DATABASE " + name + " WITH (FORCE)");
    TestSql.run(other, "CREATE DATABASE " + name + " ENCODING 'SQL_ASCII' TEMPLATE template0");
    TestSql.run(other, "ALTER DATABASE " + name + " SET session_replication_role = replica");
    Path config = config(database, "");
    String[] remedies =
        Stream.of(
                Requirement.ENCODING,
                Requirement.FSYNC,
                Requirement.FULL_PAGE_WRITES,
                Requirement.TRIGGERS)
            .map(Requirement::remedy)
            .toArray(String[]::new);

    assertThatThrownBy(() -> TestStandalone.start(config).close())
        .hasMessageContainingAll(remedies);
    assertThat(CommandResult.of(config, "migrate").failure()).contains(remedies);
    assertThat(CommandResult.of(config, "doctor").failure()).contains(remedies);
    assertThat(CommandResult.of(config, "user", "list").failure()).contains(remedies);
    assertThat(TestSql.run(database, "SELECT count(*) FROM pg_stat_user_tables")).isEqualTo("0");
  }

  @Test
  void shouldAcceptNeonWithoutFsync() throws Exception {
    DbConfig database = TestPostgres.databaseWithSchema();
    TestSql.run(
        database,
        "ALTER DATABASE " + TestSql.databaseName(database) + " SET neon.timeline_id = '4b4541ad'");

    assertThat(DatabasePreflight.run(database).unmet()).isEmpty();
  }

  @Test
  void shouldRefuseAnotherApplicationsSchemaEvenIfIgnored() throws Exception {
    DbConfig database = TestPostgres.emptyDatabase();
    TestSql.run(database, "CREATE TABLE invoices (); CREATE TABLE flyway_schema_history ()");
    Path config = config(database, "preflight: {ignore: [fsync, full_page_writes, schema]}");

    assertThat(CommandResult.of(config, "migrate").failure())
        .contains("invoices", Requirement.SCHEMA.remedy());

    TestSql.run(database, "DROP SCHEMA public CASCADE");
    assertThat(CommandResult.of(config, "migrate").failure()).contains("search_path");
  }

  @Test
  void shouldNameMissingPrivilegesAndConnections() throws Exception {
    DbConfig existing = TestPostgres.databaseWithSchema();
    String role = TestSql.databaseName(existing);
    TestSql.run(
        existing,
        """
        CREATE ROLE %1$s LOGIN PASSWORD 'sesame' CONNECTION LIMIT 12;
        GRANT ALL ON ALL TABLES IN SCHEMA public TO %1$s;
        GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO %1$s;
        REVOKE DELETE ON messages FROM %1$s
        """
            .formatted(role));

    Path config = config(TestSql.as(role, "sesame", existing), IGNORE_DURABILITY);
    assertThat(CommandResult.of(config, "doctor").failure())
        .contains("these objects: messages.", "allows 12 connections");

    config = config(TestSql.as(role, "sesame", TestPostgres.emptyDatabase()), IGNORE_DURABILITY);
    assertThat(CommandResult.of(config, "migrate").failure())
        .contains(Requirement.CREATE_PRIVILEGE.remedy());
  }

  @Test
  void shouldStartOnExistingDataWithAHealthProblemAndRepairSequences() throws Exception {
    DbConfig database = TestPostgres.databaseWithSchema();
    TestSql.run(
        database,
        """
        INSERT INTO codes (code_id, kind, hash, uses_left, created_at, expires_at)
        SELECT id, 'invite', id::text, 1, now(), now() + '1 day' FROM unnest('{7,130000000000000000}'::bigint[]) id;
        ALTER TABLE email_usage SET UNLOGGED, DISABLE TRIGGER ALL
        """);
    Path config = config(database, "");

    try (TestStandalone _ = TestStandalone.start(config)) {
      await()
          .untilAsserted(
              () ->
                  assertThat(
                          TestSql.run(
                              database,
                              "SELECT detail FROM health_findings WHERE problem = 'REQUIREMENT_UNMET'"))
                      .isEqualTo("fsync, full_page_writes, logged_tables, triggers, sequences"));
    }
    assertThat(CommandResult.of(config, "doctor").failure())
        .contains("ok database", "codes_code_id_seq");
    assertThat(CommandResult.of(config, "migrate").success())
        .contains("Advanced the sequence codes_code_id_seq", "warning: fsync")
        .doesNotContain("warning: sequences");
    assertThat(TestSql.run(database, "SELECT nextval('codes_code_id_seq')")).isEqualTo("8");

    TestSql.run(
        database,
        "ALTER SEQUENCE codes_code_id_seq RESTART 8; ALTER TABLE email_usage SET LOGGED, ENABLE TRIGGER ALL");
    assertThat(CommandResult.of(config(database, IGNORE_DURABILITY), "doctor").output())
        .contains("ok requirements");
  }

  @Test
  void shouldMigrateAPublishedDatabaseAndOverrideCompanyDefaults() throws Exception {
    DbConfig database = TestPostgres.emptyDatabase();
    TestSql.run(
        database,
        """
        CREATE PUBLICATION everything FOR ALL TABLES;
        ALTER DATABASE %1$s SET default_transaction_isolation = serializable;
        ALTER DATABASE %1$s SET lock_timeout = '1min';
        ALTER DATABASE %1$s SET transaction_timeout = '1min';
        ALTER DATABASE %1$s SET idle_session_timeout = '1min';
        ALTER DATABASE %1$s SET standard_conforming_strings = off;
        ALTER DATABASE %1$s SET array_nulls = off
        """
            .formatted(TestSql.databaseName(database)));

    CommandResult.of(config(database, IGNORE_DURABILITY), "migrate").success();

    try (Database pool = new Database(database)) {
      String isolation =
          pool.write(Sql.parse("SHOW transaction_isolation")).single(row -> row.getString(1));
      assertThat(isolation).isEqualTo("read committed");
      assertThat(
              pool.query(Sql.parse("SELECT name FROM pg_settings WHERE source = 'database'"))
                  .all(row -> row.getString(1)))
          .isEmpty();
      assertThat(pool.query(Sql.parse("DELETE FROM email_usage")).update()).isZero();
    }
  }

  @Test
  @Requires(Program.PGBOUNCER)
  void shouldRefuseTransactionPoolingOnExistingDataAndNameTheOtherRequirements() throws Exception {
    DbConfig direct = TestPostgres.databaseWithSchema();
    int port = URI.create(direct.url().substring("jdbc:".length())).getPort();
    PgBouncerServer pooler = new PgBouncerServer(folder, port, direct.user(), direct.password());
    pooler.configure("pool_mode = transaction");
    pooler.start();
    try {
      String url = direct.url().replace(":" + port, ":" + pooler.port());
      assertThat(CommandResult.of(config(direct, ""), "migrate", "--db.url=" + url).failure())
          .contains(Requirement.POOLING.remedy(), Requirement.FSYNC.remedy());
    } finally {
      pooler.kill();
    }
  }
}
