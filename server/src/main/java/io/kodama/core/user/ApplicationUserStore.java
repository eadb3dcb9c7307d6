package io.kodama.core.user;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.ApplicationFields;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the backend of an application stores with its users: their data, and whether it manages
 * them. Thread-safe; calls block.
 */
public record ApplicationUserStore(ChatDatabase database) {
  private static final Sql FIND = Sql.of("find_application_fields");
  private static final Sql FILTER_MANAGED = Sql.of("filter_managed_users");
  private static final Sql SET_MANAGED = Sql.of("set_managed");
  private static final Sql SET_DATA = Sql.of("set_user_data");

  /**
   * @param data null removes the user's data
   */
  public record DataChange(UserId user, @Nullable String data) {}

  public Map<UserId, ApplicationFields> find(Collection<UserId> users) {
    return database
        .query(FIND)
        .setLongs("user_ids", users, UserId::value)
        .toMap(row -> new UserId(row.getLong("user_id")), Rows::applicationFields);
  }

  public Set<UserId> filterManaged(Collection<UserId> users) {
    return users.isEmpty()
        ? Set.of()
        : Set.copyOf(
            database
                .query(FILTER_MANAGED)
                .setLongs("user_ids", users, UserId::value)
                .all(row -> new UserId(row.getLong(1))));
  }

  /** Makes new guests managed users. Call it in the transaction that creates them. */
  public static void setManaged(Connection connection, Collection<UserId> users)
      throws SQLException {
    if (!users.isEmpty()) {
      SET_MANAGED.on(connection).setLongs("user_ids", users, UserId::value).update();
    }
  }

  /**
   * Replaces the data of distinct users, and skips deleted ones. The audit log records each change
   * without the values.
   */
  public void setData(Collection<DataChange> changes, Actor by, Instant now) {
    if (changes.isEmpty()) {
      return;
    }
    database.transact(
        "change the data of " + changes.size() + " users",
        connection -> {
          List<UserId> changed =
              SET_DATA
                  .on(connection)
                  .setLongs("user_ids", changes, one -> one.user().value())
                  .setTexts("data", changes, DataChange::data)
                  .all(row -> new UserId(row.getLong(1)));
          new StoreEvent.UsersChanged(changed).publish(connection);
          if (!changed.isEmpty()) {
            new AuditLogWriter(connection, by, now)
                .addAll(
                    changed.stream()
                        .map(
                            user -> Action.USER_CHANGED.on(user).withDetail("data").changed("data"))
                        .toList());
          }
          return true;
        });
  }
}
