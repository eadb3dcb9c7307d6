package io.kodama.feature.admin;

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

/** Tests the sources that the upgrade from 0.4.0 assigns to existing deactivations. */
class DeactivationMigrationIT {

  /** The filler entries put the two deactivations of user 4 into different batches. */
  private static final String RELEASE_4 =
      """
      INSERT INTO users (user_id, username, username_key, display_name, display_key, created_at, deactivated, is_user_manager)
      SELECT id, name, name, name, name, '2026-01-01', id > 2, id = 1 FROM (VALUES
        (1, 'manager'), (2, 'returned'), (3, 'left'), (4, 'stolen'), (5, 'expired'), (6, 'paused'), (7, 'unlogged'), (8, 'disabled')) AS u (id, name);
      INSERT INTO ldap_users (user_id, external_id, login, suspended) VALUES (8, 'x', 'disabled', true);
      INSERT INTO audit_log (at, action, address, target, operation) VALUES
        (now(), 'user_deactivated', '', '2', 'PATCH /Users/:id'), (now(), 'user_deactivated', '', '4', 'PUT /Users/:id'),
        (now(), 'user_deactivated', '', '3', 'PATCH /admin/users/:user_id'), (now(), 'user_deactivated', '', '3', 'DELETE /Users/:id');
      INSERT INTO audit_log (at, action, address, target) SELECT now(), 'user_deactivated', '', 'a name' FROM generate_series(1, 200);
      INSERT INTO audit_log (at, action, address, target, operation, detail, user_id) VALUES
        (now(), 'user_deactivated', '', '4', 'PATCH /admin/users/:user_id', NULL, 2), (now(), 'user_deactivated', '', '5', NULL, 'expired', NULL),
        (now(), 'user_deactivated', '', '6', 'PATCH /admin/users/:user_id', NULL, 1), (now(), 'user_deactivated', '', '8', NULL, 'ldap', NULL)
      """;

  private final DbConfig config = TestPostgres.emptyDatabase();

  private void migrate(String version) {
    MigrationScripts.flyway(config.url(), config.user(), config.password())
        .target(version)
        .load()
        .migrate();
  }

  @Test
  void shouldKeepAccountsDeactivatedAndTakeTheSourceFromTheAuditLog() throws SQLException {
    migrate("140");
    try (Connection connection =
            DriverManager.getConnection(config.url(), config.user(), config.password());
        Statement sql = connection.createStatement()) {
      sql.execute(RELEASE_4);

      migrate("latest");

      List<String> accounts = new ArrayList<>();
      try (ResultSet rows =
          sql.executeQuery(
              "SELECT concat(username, deactivated_by) FROM users WHERE deactivated OR deactivated_by IS NOT NULL")) {
        while (rows.next()) {
          accounts.add(rows.getString(1));
        }
      }
      assertThat(accounts)
          .containsExactlyInAnyOrder(
              "left{scim}",
              "stolen",
              "expired{expiry}",
              "paused{user_manager}",
              "unlogged",
              "disabled{ldap}");
    }
  }
}
