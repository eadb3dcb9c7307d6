package io.kodama.feature.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.model.SearchFolding;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.MigrationScripts;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class GroupSearchKeyMigrationIT {

  private static final String KEY = "l’equipe 臺北 ٱلمدرسـة الكبرى ٠٩ ۰۹";

  @Test
  void shouldFoldExistingKeysLikeQueries() throws SQLException {
    DbConfig config = TestPostgres.emptyDatabase();
    var flyway = MigrationScripts.flyway(config.url(), config.user(), config.password());
    flyway.target("135").load().migrate();
    try (Connection connection =
            DriverManager.getConnection(config.url(), config.user(), config.password());
        Statement sql = connection.createStatement()) {
      sql.execute(
          """
          INSERT INTO user_groups (group_id, handle, handle_key, name, search_key, source, created_at)
          VALUES (1, 'a', 'a', 'a', '%s', 'local', now())"""
              .formatted(KEY));

      flyway.target("137").load().migrate();

      try (ResultSet row = sql.executeQuery("SELECT search_key FROM user_groups")) {
        row.next();
        assertThat(row.getString(1)).isEqualTo(SearchFolding.of(KEY));
      }
    }
  }
}
