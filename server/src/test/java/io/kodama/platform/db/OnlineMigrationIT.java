package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.config.DbConfig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades the schema of 0.3.0 while another session writes as that release does. */
@Tag("system")
class OnlineMigrationIT {
  /** 300 threads with one unread reply each, and one row for each other backfill. */
  private static final String ROWS =
      """
      INSERT INTO users (user_id, username, username_key, display_name, display_key, created_at, former)
      SELECT n, n, n, n, n, now(), n = 2 FROM generate_series(1, 2) n;
      INSERT INTO rooms (room_id, room_type, name, created_at) SELECT n, 'group', n, now() FROM generate_series(1, 2) n;
      INSERT INTO room_members (room_id, user_id, role, joined_at) SELECT room_id, 1, 'member', now() FROM rooms;
      INSERT INTO identities (identity_id, issuer, subject, user_id, provider, label, created_at, room_ids)
      VALUES (1, '', '', 1, '', '', now(), '{2}');
      INSERT INTO messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at)
      VALUES (1, 1, 1, 1, gen_random_uuid(), 'text', '@all', now());
      INSERT INTO mentions (room_id, seq, user_id, message_id) VALUES (1, 1, 0, 1), (1, 1, 2, 1);
      INSERT INTO message_changes (room_id, seq, replies) SELECT 1, n, ARRAY[1, 1000 + n, 5, 1] FROM generate_series(1, 300) n;
      INSERT INTO message_changes (room_id, seq, thread_seq) SELECT 1, 1000 + n, n FROM generate_series(1, 300) n;
      INSERT INTO thread_followers SELECT 1, 1, n, true, n FROM generate_series(1, 300) n
      """;

  private static final String PROGRESS =
      "SELECT value FROM installation WHERE key = 'backfill.followed_thread_state'";
  private static final String INVALID_INDEXES =
      "SELECT indexrelid::regclass FROM pg_index WHERE NOT indisvalid";
  private static final String GROUP_MEMBERSHIPS =
      "SELECT room_id FROM room_members WHERE via_group";
  private static final String SESSIONS =
      " FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid() AND ";

  private final DbConfig config = TestPostgres.emptyDatabase();
  private final Database database = new Database(config);
  private final List<String> backups = new CopyOnWriteArrayList<>();
  private final Connection writer;
  private final Connection blocker;

  OnlineMigrationIT() throws SQLException {
    writer = DriverManager.getConnection(config.url(), config.user(), config.password());
    blocker = DriverManager.getConnection(config.url(), config.user(), config.password());
    blocker.setAutoCommit(false);
    migrateTo("74");
    execute(writer, "SET statement_timeout = '60s';" + ROWS);
  }

  @AfterEach
  void close() throws SQLException {
    blocker.close();
    writer.close();
    database.close();
  }

  @Test
  void shouldCommitWritesDuringBackfillAndIndexBuildAndResumeBoth() throws Exception {
    migrateTo("92");
    reply(blocker, 200);
    Future<Void> backfill = startMigration();
    await().until(() -> query(PROGRESS).equals(List.of("{1,199,1}")));
    reply(writer, 1);
    reply(writer, 300);
    interrupt(backfill, "pg_terminate_backend", "query LIKE '%CALL backfill%'");
    String filledRows =
        "SELECT xmin FROM thread_followers WHERE thread_seq BETWEEN 3 AND 199 ORDER BY thread_seq";
    List<String> filled = query(filledRows);
    blocker.commit();

    // An index build ends only after all older snapshots.
    execute(blocker, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SELECT 1");
    Future<Void> build = startMigration();
    awaitIndexBuild();
    reply(writer, 2);
    interrupt(build, "pg_cancel_backend", "wait_event = 'virtualxid'");
    assertThat(query(INVALID_INDEXES)).containsExactly("thread_followers_by_room");
    assertThat(query("SELECT version FROM flyway_schema_history WHERE NOT success"))
        .containsExactly("92.2");

    List<Future<Void>> servers = List.of(startMigration(), startMigration());
    awaitIndexBuild();
    reply(writer, 250);
    blocker.commit();
    for (Future<Void> server : servers) {
      server.get();
    }

    assertThat(query(INVALID_INDEXES)).isEmpty();
    assertThat(query(filledRows)).as("finished batches are not repeated").isEqualTo(filled);
    assertThat(backups).containsExactly("92");
    String threads =
        "SELECT thread_seq FROM thread_followers WHERE (unread_replies, last_reply_ms) = ";
    assertThat(query(threads + "(1, 5)")).hasSize(295);
    assertThat(query(threads + "(2, 6)")).containsExactlyInAnyOrder("1", "2", "200", "250", "300");
    assertThat(query(GROUP_MEMBERSHIPS)).containsExactly("2");
    assertThat(query("SELECT user_id FROM user_erasures")).containsExactly("2");
    assertThat(query("SELECT n.user_id FROM mentions n JOIN messages ON sent_at = accepted_at"))
        .contains("2");
    assertThat(query("SELECT author_id FROM mentions WHERE user_id = 0 AND sent_at IS NOT NULL"))
        .containsExactly("1");
  }

  @Test
  void shouldYieldToAWriterThatLocksTablesInAnotherOrder() throws Exception {
    migrateTo("82");
    execute(blocker, "UPDATE room_members SET read_seq = 1");
    Future<Void> migration = startMigration();
    await()
        .until(
            () ->
                !query("SELECT pid" + SESSIONS + "wait_event IN ('relation', 'PgSleep')")
                    .isEmpty());

    reply(writer, 1);
    execute(blocker, "UPDATE rooms SET last_seq = 1");
    blocker.commit();

    migration.get();
    assertThat(
            query(
                "SELECT version FROM flyway_schema_history h, pg_proc p WHERE h.xmin = p.xmin AND proname = 'has_holds'"))
        .as("a crash cannot separate a migration from its history row")
        .containsExactly("83");
  }

  @Test
  void shouldOpenTheDatabaseOfADevelopmentBuild() throws Exception {
    migrateTo("92");
    execute(
        writer,
        """
        CREATE INDEX users_admins ON users (user_id) WHERE is_admin;
        UPDATE flyway_schema_history h SET checksum = old.checksum
        FROM unnest('{77,80,81,84,89,90,91}'::text[],
          '{-2029223602,1671641740,-1202452111,-1686222166,-1416224951,-1679302756,734279598}'::int[]) AS old (version, checksum)
        WHERE h.version = old.version
        """);

    new SchemaMigrator(database).migrate();

    assertThat(query(GROUP_MEMBERSHIPS)).as("a direct membership stays direct").isEmpty();
  }

  private void migrateTo(String version) {
    MigrationScripts.flyway(config.url(), config.user(), config.password())
        .target(version)
        .load()
        .migrate();
  }

  private Future<Void> startMigration() {
    return CompletableFuture.runAsync(
            () -> new SchemaMigrator(database).migrate(backups::add), Thread::startVirtualThread)
        .orTimeout(2, TimeUnit.MINUTES);
  }

  private void awaitIndexBuild() {
    await()
        .until(
            () ->
                !query(
                        "SELECT pid"
                            + SESSIONS
                            + "wait_event = 'virtualxid' AND pid IN (SELECT pid FROM pg_stat_progress_create_index WHERE phase = 'waiting for old snapshots')")
                    .isEmpty());
  }

  private void interrupt(Future<Void> migration, String function, String session)
      throws SQLException {
    assertThat(query("SELECT " + function + "(pid)" + SESSIONS + session)).containsExactly("t");
    assertThatThrownBy(migration::get).hasCauseInstanceOf(StoreUnavailableException.class);
  }

  private static void reply(Connection connection, int thread) throws SQLException {
    execute(
        connection,
        """
        INSERT INTO message_changes (room_id, seq, thread_seq) VALUES (1, 2000 + %1$d, %1$d);
        UPDATE message_changes SET replies = ARRAY[2, 2000 + seq, 6, 1] WHERE seq = %1$d
        """
            .formatted(thread));
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private List<String> query(String sql) throws SQLException {
    return Sql.parse(sql).on(writer).all(row -> row.getString(1));
  }
}
