package io.kodama.feature.notifications.store;

import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/** Counts the numbers for the app icon. */
public record BadgeCounts(Database database) {
  private static final Sql COUNT = Sql.of("count_badges");

  public Map<UserId, Badge> of(Set<UserId> users, Instant now) {
    return users.isEmpty()
        ? Map.of()
        : database
            .query(COUNT)
            .setLongs("user_ids", users, UserId::value)
            .set("now", now)
            .toMap(
                row -> new UserId(row.getLong(1)), row -> new Badge(row.getInt(2), row.getInt(3)));
  }
}
