package io.kodama.core.store.postgres;

import io.kodama.platform.db.Query;
import io.kodama.platform.db.SearchKey;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/**
 * Scans all user and room names in batches and repairs outdated search keys, which come from an
 * earlier release or from such a server running alongside this one. Repeats after an hour. Not
 * thread-safe.
 */
public final class SearchKeys {

  private static final Sql USERS = Sql.of("users", "names_of_users");
  private static final Sql SET_USERS = Sql.of("users", "set_search_keys");
  private static final Sql ROOMS = Sql.of("rooms", "names_of_rooms");
  private static final Sql SET_ROOMS = Sql.of("rooms", "set_search_keys");
  private static final int AT_ONCE = 500;
  private static final Duration REST = Duration.ofHours(1);

  private final InstantSource clock;
  private Instant next = Instant.MIN;
  private boolean atRooms;
  private long after;

  public SearchKeys(InstantSource clock) {
    this.clock = clock;
  }

  /** A name and its correct key. */
  private record Name(long id, String text, String key, boolean mended) {

    static Name read(ResultSet row) throws SQLException {
      String username = row.getString(3);
      String text = row.getString(2);
      String reading = row.getString(5);
      String key =
          SearchKey.of(text, username == null ? "" : username, reading == null ? "" : reading);
      return new Name(row.getLong(1), text, key, !key.equals(row.getString(4)));
    }
  }

  /** Processes one batch. Returns whether more work may be due immediately. */
  public boolean step(Connection connection) throws SQLException {
    if (clock.instant().isBefore(next)) {
      return false;
    }
    List<Name> some;
    try (Query statement = (atRooms ? ROOMS : USERS).on(connection)) {
      statement.set("after", after);
      statement.set("limit", AT_ONCE);
      some = statement.all(Name::read);
    }
    mend(connection, some.stream().filter(Name::mended).toList());
    if (!some.isEmpty()) {
      after = some.getLast().id();
      return true;
    }
    after = 0;
    atRooms = !atRooms;
    if (!atRooms) {
      next = clock.instant().plus(REST);
    }
    return atRooms;
  }

  private void mend(Connection connection, List<Name> wrong) throws SQLException {
    if (wrong.isEmpty()) {
      return;
    }
    try (Query statement = (atRooms ? SET_ROOMS : SET_USERS).on(connection)) {
      statement.setLongs("ids", wrong, Name::id);
      statement.setTexts("names", wrong, Name::text);
      statement.setTexts("keys", wrong, Name::key);
      statement.update();
    }
  }
}
