package io.kodama.core.user;

import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Map.Entry;

/** Ids that applications have for the users and rooms that they made. Any thread; blocks. */
public final class ExternalIdStore {

  private static final Sql CLAIM = Sql.of("external_ids", "claim_external_ids");
  private static final Sql FIND = Sql.of("external_ids", "find_external_ids");

  private final PostgresDatabase database;

  public ExternalIdStore(PostgresDatabase database) {
    this.database = database;
  }

  /** Our ids of those that are known. */
  public Map<String, Long> find(Kind kind, Collection<String> externalIds) {
    return externalIds.isEmpty()
        ? Map.of()
        : database.autocommit(
            "find what an application made", connection -> find(connection, kind, externalIds));
  }

  static Map<String, Long> find(Connection connection, Kind kind, Collection<String> externalIds)
      throws SQLException {
    Map<String, Long> found = new HashMap<>();
    try (Query statement = FIND.on(connection)) {
      statement.set("kind", word(kind));
      statement.setTexts("external_ids", externalIds, id -> id);
      statement.all(row -> found.put(row.getString(1), row.getLong(2)));
    }
    return found;
  }

  /**
   * Ties ids together, where neither has another partner.
   *
   * @param ids ours, by the application's
   * @return what holds now; those are absent whose id of ours belongs to another one
   */
  public Map<String, Long> claim(Kind kind, Map<String, Long> ids) {
    if (ids.isEmpty()) {
      return Map.of();
    }
    return database.transact(
        "note what an application makes",
        connection -> {
          insert(connection, kind, ids);
          return find(connection, kind, ids.keySet());
        });
  }

  static void insert(Connection connection, Kind kind, Map<String, Long> ids) throws SQLException {
    List<Entry<String, Long>> pairs = List.copyOf(ids.entrySet());
    try (Query statement = CLAIM.on(connection)) {
      statement.set("kind", word(kind));
      statement.setTexts("external_ids", pairs, Entry::getKey);
      statement.setLongs("ids", pairs, Entry::getValue);
      statement.update();
    }
  }

  private static String word(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /** What has such an id. */
  public enum Kind {
    USER,
    ROOM
  }
}
