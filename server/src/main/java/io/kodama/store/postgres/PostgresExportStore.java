package io.kodama.store.postgres;

import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.store.ExportStore;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** See {@link ExportStore}. */
public final class PostgresExportStore implements ExportStore {

  private static final Sql ROOMS = Sql.of("exports", "rooms_to_export");
  private static final Sql CALLED = Sql.of("exports", "rooms_called");
  private static final Sql USERS = Sql.of("exports", "users_to_export");
  private static final Sql ACCOUNTS = Sql.of("exports", "accounts_to_export");

  private final PostgresDatabase database;

  public PostgresExportStore(PostgresDatabase database) {
    this.database = database;
  }

  @Override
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

  @Override
  public List<RoomId> called(String name) {
    return database.autocommit(
        "find a room to export",
        connection -> {
          try (Query statement = CALLED.on(connection)) {
            statement.set("name_key", Rows.key(name));
            return statement.all(row -> new RoomId(row.getLong(1)));
          }
        });
  }

  @Override
  public List<UserId> users() {
    return database.autocommit(
        "list users to export",
        connection -> {
          try (Query statement = USERS.on(connection)) {
            return statement.all(row -> new UserId(row.getLong(1)));
          }
        });
  }

  @Override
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
                        Rows.instant(row, 7)));
          }
        });
  }
}
