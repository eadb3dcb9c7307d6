package io.kodama.feature.importexport.exports;

import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the rooms and users for exports to other systems. Thread-safe; calls block. */
public final class ExportStore {

  private static final Sql ROOMS = Sql.of("exports", "rooms_to_export");
  private static final Sql CALLED = Sql.of("exports", "rooms_called");
  private static final Sql USERS = Sql.of("exports", "users_to_export");
  private static final Sql ACCOUNTS = Sql.of("exports", "accounts_to_export");

  private final PostgresDatabase database;

  public ExportStore(PostgresDatabase database) {
    this.database = database;
  }

  /**
   * Returns the rooms of a member.
   *
   * @param member null for all rooms
   */
  public List<RoomId> rooms(@Nullable UserId member) {
    return database.autocommit(
        "list rooms to export",
        connection -> {
          try (Query statement = ROOMS.on(connection)) {
            statement.set("of_user", member == null ? 0 : member.value());
            return statement.all(row -> new RoomId(row.getLong(1)));
          }
        });
  }

  /** Returns the rooms with this name, ignoring case, or with this ID. */
  public List<RoomId> called(String name) {
    return database.autocommit(
        "find a room to export",
        connection -> {
          try (Query statement = CALLED.on(connection)) {
            statement.set("name_key", SqlValues.key(name));
            return statement.all(row -> new RoomId(row.getLong(1)));
          }
        });
  }

  /** Returns all users, including bots and deactivated users, but not deleted users. */
  public List<UserId> users() {
    return database.autocommit(
        "list users to export",
        connection -> {
          try (Query statement = USERS.on(connection)) {
            return statement.all(row -> new UserId(row.getLong(1)));
          }
        });
  }

  public List<Account> accounts(Collection<UserId> users) {
    return database.autocommit(
        "find people to export",
        connection -> {
          try (Query statement = ACCOUNTS.on(connection)) {
            statement.setLongs("user_ids", users, UserId::value);
            return statement.all(
                row ->
                    new Account(
                        new UserId(row.getLong(1)),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getBoolean(5),
                        row.getBoolean(6),
                        SqlValues.instant(row, 7)));
          }
        });
  }

  /**
   * @param username empty for a deleted user
   * @param createdAt null if it is withheld
   */
  public record Account(
      UserId userId,
      String username,
      String displayName,
      @Nullable String email,
      boolean active,
      boolean admin,
      @Nullable Instant createdAt) {}
}
