package io.kodama.feature.readreceipts;

import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the members who have or have not read or confirmed a message. Thread-safe and blocking. */
record ReaderStore(Database database) {
  private static final Sql LIST = Sql.of("list_readers");

  enum State {
    READ,
    UNREAD,
    CONFIRMED,
    UNCONFIRMED
  }

  /**
   * @param count the total of all pages
   */
  record Readers(long count, Slice<UserId> page) {}

  /** Returns current members except the author and bots, by descending id. */
  Readers list(Message message, State state, @Nullable String cursor, int limit) {

    return database
        .query(LIST)
        .set("room_id", message.roomId())
        .set("seq", message.seq())
        .set("author", message.userId())
        .set("state", state)
        .set("before", KeysetPagination.upperBound(cursor))
        .set("limit", limit + 1)
        .single(
            row -> {
              List<UserId> users =
                  Arrays.stream((Long[]) row.getArray(2).getArray()).map(UserId::new).toList();
              return new Readers(
                  row.getLong(1), KeysetPagination.slice(users, limit, UserId::value));
            });
  }
}
