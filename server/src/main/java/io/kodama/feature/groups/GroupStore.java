package io.kodama.feature.groups;

import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads groups and runs the transactions that change them. Thread-safe and blocking.
 *
 * @param afterChange runs after each commit, to start the room sync without waiting for its poll
 */
public record GroupStore(Database database, Runnable afterChange) {

  static final Sql ERASE_USER = Sql.of("erase_user");
  private static final Sql FIND_GROUPS = Sql.of("find_groups");
  private static final Sql EXISTS = Sql.of("group_exists");
  private static final Sql FIND_BY_HANDLE = Sql.of("find_by_handle");
  private static final Sql SEARCH_GROUPS = Sql.of("search_groups");
  private static final Sql LIST_BY_MEMBER = Sql.of("list_by_member");
  private static final Sql LIST_MEMBERS = Sql.of("list_members");
  private static final Sql FIND_LINKABLE_ROOMS = Sql.of("find_linkable_rooms");

  /** For a process without a room sync. The servers find its changes when they poll. */
  public GroupStore(Database database) {
    this(database, () -> {});
  }

  /** The body of a transaction, which may run again after a deadlock. */
  public interface Change<T> {
    T apply(GroupWriter writer) throws SQLException;
  }

  /** Runs one transaction, which is rolled back if the change throws. */
  public <T> T change(Actor by, Instant now, Change<T> change) {
    T result =
        database.transact(
            "change groups",
            connection ->
                change.apply(new GroupWriter(connection, new AuditLogWriter(connection, by, now))));
    afterChange.run();
    return result;
  }

  /** The body of a transaction that holds a group's lock. */
  public interface GroupChange<T> {
    T apply(GroupWriter writer, Group group) throws SQLException;
  }

  /** Locks and changes a group in one transaction. Returns empty if the group does not exist. */
  public <T> Optional<T> changeGroup(long id, Actor by, Instant now, GroupChange<T> change) {
    return change(
        by,
        now,
        writer -> {
          Optional<Group> group = writer.lock(id);
          return group.isPresent()
              ? Optional.of(change.apply(writer, group.get()))
              : Optional.empty();
        });
  }

  public Optional<Group> find(long id) {
    return findAll(List.of(id)).stream().findFirst();
  }

  /** Unlike {@link #find}, does not count the members. */
  boolean exists(long id) {
    return database.query(EXISTS).set("group_id", id).exists();
  }

  public Optional<Group> findByHandle(String handle) {
    return database
        .query(FIND_BY_HANDLE)
        .set("handle_key", SqlValues.nameKey(handle))
        .one(row -> row.getLong(1))
        .flatMap(this::find);
  }

  /** Returns the groups that exist, in the given order. */
  public List<Group> findAll(List<Long> ids) {
    return ids.isEmpty()
        ? List.of()
        : database.autocommit("find groups", connection -> findAll(connection, ids));
  }

  static List<Group> findAll(Connection connection, List<Long> ids) throws SQLException {
    return FIND_GROUPS
        .on(connection)
        .setLongs("group_ids", ids, id -> id)
        .all(
            row ->
                new Group(
                    row.getLong("group_id"),
                    row.getString("handle"),
                    row.getString("name"),
                    GroupSource.valueOf(row.getString("source").toUpperCase(Locale.ROOT)),
                    row.getString("external_id"),
                    row.getInt("members_count"),
                    Arrays.stream((Long[]) row.getArray("room_ids").getArray())
                        .map(RoomId::new)
                        .toList(),
                    SqlValues.instant(row, "created_at")));
  }

  /** Lists the groups whose name or handle contains a text, newest first. */
  public Slice<Group> search(String query, @Nullable String cursor, int limit) {
    List<Long> ids =
        database
            .query(SEARCH_GROUPS)
            .set("before", KeysetPagination.upperBound(cursor))
            .set("part", NameSearchKey.normalizeQuery(query))
            .set("limit", limit + 1L)
            .all(row -> row.getLong(1));
    Slice<Long> page = KeysetPagination.slice(ids, limit, id -> id);
    return new Slice<>(findAll(page.items()), page.nextCursor());
  }

  public List<Group> listByMember(UserId user) {
    return findAll(database.query(LIST_BY_MEMBER).set("user_id", user).all(row -> row.getLong(1)));
  }

  /** Lists a group's members, newest account first. */
  public Slice<User> listMembers(long group, @Nullable String cursor, int limit) {
    List<User> users =
        database
            .query(LIST_MEMBERS)
            .set("group_id", group)
            .set("before", KeysetPagination.upperBound(cursor))
            .set("limit", limit + 1L)
            .all(UserStore::readUser);
    return KeysetPagination.slice(users, limit, user -> user.userId().value());
  }

  /** Returns the first of the rooms that does not exist or is a direct room. */
  public Optional<RoomId> findUnlinkableRoom(Collection<RoomId> rooms) {
    List<RoomId> linkable =
        database
            .query(FIND_LINKABLE_ROOMS)
            .setLongs("room_ids", rooms, RoomId::value)
            .all(row -> new RoomId(row.getLong(1)));
    return rooms.stream().filter(room -> !linkable.contains(room)).findFirst();
  }
}
