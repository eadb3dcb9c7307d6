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

/** Where people are named. It is known as soon as a message is stored, edited or deleted. */
public final class MentionStore {

  // Mentions on PostgreSQL: one row for each person that a message names, one for everybody,
  // written in the transaction of the message. So a page costs a few look-ups however long the
  // history is, and is never behind; a message that names nobody costs nothing.

  private static final Sql LIST = Sql.of("mentions", "mentions_of_user");

  private final PostgresDatabase database;

  public MentionStore(PostgresDatabase database) {
    this.database = database;
  }

  /**
   * Messages of the user's rooms that name the user, or everybody but their writer since the user
   * is in the room; newest first.
   *
   * @throws UnknownCursorException when the cursor is none that an earlier page gave out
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
