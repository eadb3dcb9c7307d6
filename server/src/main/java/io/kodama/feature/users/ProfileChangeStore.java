package io.kodama.feature.users;

import io.kodama.model.Ids;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.UnknownCursorException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the users whose profile changed since a cursor. The cursor holds the oldest transaction
 * that was still running, so a change that commits late is found, and a change can be found twice.
 */
record ProfileChangeStore(Database database) {

  static final int MAX_CHANGES = 500;

  private static final Sql LIST_PROFILE_CHANGES = Sql.of("list_profile_changes");

  /**
   * @param epoch transaction IDs are comparable only within one epoch
   */
  record Cursor(long epoch, long xid) {

    /** Belongs to no epoch, and follows every change. */
    static final Cursor NONE = new Cursor(0, Long.MAX_VALUE);

    /**
     * Parses the result of {@link #encode}. Null is {@link #NONE}.
     *
     * @throws UnknownCursorException for any other text
     */
    static Cursor parse(@Nullable String text) {
      if (text == null || text.equals(NONE.encode())) {
        return NONE;
      }
      String[] fields = text.split("-", -1);
      if (fields.length != 2) {
        throw new UnknownCursorException();
      }
      return new Cursor(
          Ids.parse(fields[0]).orElseThrow(UnknownCursorException::new),
          Ids.parse(fields[1]).orElseThrow(UnknownCursorException::new));
    }

    String encode() {
      return epoch + "-" + xid;
    }
  }

  /**
   * @param reset whether any profile may have changed. There are no {@code users} then.
   */
  record Changes(List<UserId> users, Cursor next, boolean reset) {

    static Changes unknown(Cursor next) {
      return new Changes(List.of(), next, true);
    }
  }

  /**
   * A guest always gets a reset, because the profiles that a guest sees also change with
   * memberships.
   */
  Changes listSince(UserId viewer, Cursor cursor) {
    return database
        .query(LIST_PROFILE_CHANGES)
        .set("viewer", viewer)
        .set("xid", cursor.xid())
        .set("limit", MAX_CHANGES + 1)
        .one(
            row -> {
              Cursor next = new Cursor(row.getLong(1), row.getLong(2));
              Long[] ids = (Long[]) row.getArray(3).getArray();
              return cursor.epoch() == next.epoch()
                      && cursor.xid() <= next.xid()
                      && ids.length <= MAX_CHANGES
                  ? new Changes(Arrays.stream(ids).map(UserId::new).toList(), next, false)
                  : Changes.unknown(next);
            })
        .orElse(Changes.unknown(Cursor.NONE));
  }
}
