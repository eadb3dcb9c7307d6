package io.kodama.feature.guests;

import static io.kodama.core.store.postgres.StoreFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Tests that the cost of polling for expired accounts does not grow with the number of users. */
class AccountExpiryIT {

  @Test
  void shouldReadNoUserWhenNoneExpires() {
    try (StoreFixture store = new StoreFixture()) {
      store.users(1_000);

      long rows =
          store.database.transact(
              "poll for expired accounts",
              connection -> {
                Sql.parse("ANALYZE users").on(connection).run();
                long before = userRowsRead(connection);
                Sql.of(AccountExpiry.class, "list_expired")
                    .on(connection)
                    .set("now", NOW)
                    .set("limit", 1)
                    .run();
                return userRowsRead(connection) - before;
              });

      assertThat(rows).isZero();
    }
  }

  private static long userRowsRead(Connection connection) throws SQLException {
    return Sql.parse(
            """
            SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables
            WHERE relid = 'users'::regclass
            """)
        .on(connection)
        .single(row -> row.getLong(1));
  }
}
