package io.kodama.core.store.postgres;

import io.kodama.core.store.Listed;
import io.kodama.model.UserId;
import io.kodama.platform.db.Keyset;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The mentions of users. They are up to date as soon as a message is stored, edited or deleted. */
public final class MentionStore {

  // Mentions in PostgreSQL. The message's transaction writes one row per mentioned user, or one row
  // for all members. A page therefore costs a few lookups regardless of the length of the history
  // and is never stale. Messages without mentions cost nothing.

  private static final Sql LIST = Sql.of("mentions", "mentions_of_user");

  private final PostgresDatabase database;

  public MentionStore(PostgresDatabase database) {
    this.database = database;
  }

  /**
   * Lists the messages in the user's rooms that mention the user, newest first. Includes other
   * users' mentions of all members that were sent after the user joined.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  public Slice<Listed> mentions(UserId user, @Nullable String cursor, int limit) {
    long before = Keyset.before(cursor);
    List<Pointer.Entry<Listed>> rows =
        database.read(
            "read mentions of user " + user,
            connection -> {
              try (Query statement = LIST.on(connection)) {
                statement.set("user_id", user.value());
                statement.set("before", before);
                statement.set("limit", limit + 1);
                return statement.all(MentionStore::listed);
              }
            });
    return Pointer.slice(database, rows, limit);
  }

  private static Pointer.Entry<Listed> listed(ResultSet row) throws SQLException {
    long place = row.getLong(2);
    return new Pointer.Entry<>(
        Pointer.read(row, 1, message -> new Listed(message, place)), Long.toString(place));
  }
}
