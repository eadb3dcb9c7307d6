package io.kodama.feature.integrations.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.MigrationScripts;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the migrations that repair rows from release 2, and the statements that a release 2 server
 * runs after them.
 */
class WebhookMigrationsIT {

  /** Each user from 1 to 7 owns the outgoing webhook with the same ID. */
  private static final String RELEASE_2 =
      """
      INSERT INTO users (user_id, username, username_key, display_name, display_key, created_at, deactivated, is_bot)
      SELECT id, name, name, name, name, '2026-01-01', id = 4, id > 7 FROM (VALUES
        (1, 'admin'), (2, 'left'), (3, 'demoted'), (4, 'deactivated'), (5, 'rejoined'), (6, 'reactivated'), (7, 'imported'),
        (8, 'bot'), (9, 'grafana'), (10, 'orphan'), (11, 'jenkins')) AS u (id, name);
      INSERT INTO rooms (room_id, room_type, name, created_at) VALUES (1, 'group', 'a', '2026-01-01'), (2, 'group', 'b', '2026-01-01');
      INSERT INTO room_members (room_id, user_id, role, joined_at, left_at) VALUES
        (1, 1, 'admin', '2026-01-01', NULL), (1, 2, 'member', '2026-01-01', '2026-03-01'), (1, 3, 'member', '2026-01-01', NULL),
        (1, 4, 'admin', '2026-01-01', NULL), (1, 5, 'admin', '2026-03-01', NULL), (1, 6, 'admin', '2026-01-01', NULL),
        (1, 7, 'admin', '2026-01-01', NULL), (1, 8, 'owner', '2026-01-01', NULL), (2, 11, 'owner', '2026-01-01', NULL);
      INSERT INTO audit_log (at, action, target, address) VALUES
        ('2026-01-15', 'user_reactivated', '1', ''), ('2026-03-01', 'user_deactivated', '6', '');
      INSERT INTO listeners (listener_id, room_id, url, secret, made_by, created_at, done_seq, done_rev, due_at)
      SELECT id, 1, 'u', 's', id, '2026-02-01', 0, 0, '2026-02-01' FROM generate_series(1, 7) AS id;
      INSERT INTO bots (user_id, rights, commands, created_at) VALUES (8, '{}', '[]', '2026-01-01');
      INSERT INTO webhooks (webhook_id, hash, room_id, name, made_by, created_at) VALUES
        (1, 'a', 1, 'a', 1, '2026-02-01'), (2, 'b', 2, 'b', 1, '2026-02-01');
      INSERT INTO webhook_writers VALUES (1, 'Grafana', 9), (2, 'Jenkins', 11)
      """;

  private static final String ACTIVE =
      "SELECT listener_id FROM listeners WHERE paused IS NULL OR due_at <= now() ORDER BY 1";
  private static final String BOT_NAMES =
      "SELECT username_key FROM users WHERE is_bot ORDER BY user_id";
  private static final String OWNERS = "SELECT user_id FROM room_members WHERE role = 'owner'";

  private final DbConfig config = TestPostgres.emptyDatabase();

  private void migrate(String version) {
    MigrationScripts.flyway(config.url(), config.user(), config.password())
        .target(version)
        .load()
        .migrate();
  }

  private static List<String> column(Statement sql, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet rows = sql.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  @Test
  void shouldRepairOldRowsAndTolerateOldStatements() throws SQLException {
    migrate("41");
    try (Connection connection =
            DriverManager.getConnection(config.url(), config.user(), config.password());
        Statement sql = connection.createStatement()) {
      sql.execute(RELEASE_2);

      migrate("74");
      sql.execute(
          """
          INSERT INTO users (user_id, username, username_key, display_name, display_key, created_at, is_guest)
          VALUES (12, 'guest', 'guest', 'guest', 'guest', now(), true);
          INSERT INTO listeners (listener_id, room_id, url, secret, made_by, created_at, done_seq, done_rev, due_at)
          VALUES (12, 1, 'u', 's', 12, now(), 0, 0, now())
          """);
      migrate("latest");
      assertThat(column(sql, ACTIVE)).containsExactly("1", "7");
      assertThat(column(sql, OWNERS)).isEmpty();
      assertThat(column(sql, BOT_NAMES)).containsExactly("bot", "grafana", "orphan-10", "jenkins");

      sql.execute("UPDATE users SET deactivated = true WHERE user_id = 7");
      sql.execute("UPDATE listeners SET due_at = now()");
      assertThat(column(sql, ACTIVE)).containsExactly("1");

      sql.execute("UPDATE room_members SET role = 'owner' WHERE user_id = 8");
      assertThat(column(sql, OWNERS)).isEmpty();

      sql.execute("DELETE FROM webhooks WHERE webhook_id = 1");
      sql.execute("DELETE FROM rooms WHERE room_id = 2");
      assertThat(column(sql, BOT_NAMES))
          .containsExactly("bot", "grafana-9", "orphan-10", "jenkins-11");
    }
  }
}
