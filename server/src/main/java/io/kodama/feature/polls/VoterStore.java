package io.kodama.feature.polls;

import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the voters of polls. The caller must check that the poll is not anonymous. */
record VoterStore(Database database) {

  private static final Sql LIST = Sql.of("list_voters");

  Slice<UserId> list(Message poll, int option, UserId viewer, @Nullable String cursor, int limit) {
    List<UserId> rows =
        database
            .query(LIST)
            .set("room_id", poll.roomId())
            .set("seq", poll.seq())
            .set("mask", 1 << option)
            .set("viewer", viewer)
            .set("before", KeysetPagination.upperBound(cursor))
            .set("limit", limit + 1)
            .all(row -> new UserId(row.getLong(1)));
    return KeysetPagination.slice(rows, limit, UserId::value);
  }
}
