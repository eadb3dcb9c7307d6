package io.kodama.feature.slack.api;

import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The queries behind the {@code users} right. They apply {@code UserVisibility}. */
public record UserDirectoryStore(Database database) {
  private static final Sql LIST = Sql.of("list_users");
  private static final Sql FIND_BY_EMAIL = Sql.of("find_user_by_email");
  private static final Sql FIND_EMAILS = Sql.of("find_emails");

  /** Lists users, newest first. Includes deactivated users. */
  public Slice<UserId> list(UserId viewer, @Nullable String cursor, int limit) {
    List<UserId> rows =
        database
            .query(LIST)
            .set("viewer", viewer)
            .set("before", KeysetPagination.upperBound(cursor))
            .set("limit", limit + 1)
            .all(row -> new UserId(row.getLong(1)));
    return KeysetPagination.slice(rows, limit, UserId::value);
  }

  /** Returns the oldest active user with this address. */
  public Optional<UserId> findByEmail(UserId viewer, String email) {
    return database
        .query(FIND_BY_EMAIL)
        .set("viewer", viewer)
        .set("email", email)
        .one(row -> new UserId(row.getLong(1)));
  }

  Map<UserId, String> findEmails(List<UserId> users) {
    return database
        .query(FIND_EMAILS)
        .setLongs("user_ids", users, UserId::value)
        .toMap(row -> new UserId(row.getLong(1)), row -> row.getString(2));
  }
}
