package io.kodama.feature.groups;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.MessageChangeRules;
import io.kodama.core.user.Usernames;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes groups in one transaction, audits the changes and queues the affected room memberships
 * for {@link RoomSync}. Each {@link Group} argument must be the latest that this writer returned,
 * so that its row is locked and its rooms are current.
 */
public record GroupWriter(Connection connection, AuditLogWriter audit) {

  private static final Sql LOCK_GROUP = Sql.of("lock_group");
  private static final Sql INSERT_GROUP = Sql.of("insert_group");
  private static final Sql RENAME_GROUP = Sql.of("rename_group");
  private static final Sql DELETE_GROUP = Sql.of("delete_group");
  private static final Sql LIST_MEMBER_IDS = Sql.of("list_member_ids");
  private static final Sql ADD_MEMBERS = Sql.of("add_members");
  private static final Sql MARK_IF_LARGE = Sql.of("mark_if_large");
  private static final Sql REMOVE_MEMBERS = Sql.of("remove_members");
  private static final Sql REPLACE_ROOMS = Sql.of("replace_rooms");
  private static final Sql ENQUEUE = Sql.of("enqueue");

  /** Locks a group and returns its current state, or empty if it does not exist. */
  public Optional<Group> lock(long id) throws SQLException {
    return LOCK_GROUP.on(connection).set("group_id", id).exists()
        ? Optional.of(read(id))
        : Optional.empty();
  }

  private Group read(long id) throws SQLException {
    return GroupStore.findAll(connection, List.of(id)).getFirst();
  }

  /** Creates a local group. Returns empty if a user or a group has the handle. */
  public Optional<Group> createLocal(long id, String handle, String name) throws SQLException {
    if (!reserve(handle)) {
      return Optional.empty();
    }
    insert(id, handle, name, GroupSource.LOCAL, null, Set.of());
    return Optional.of(read(id));
  }

  /**
   * Creates a group with a free handle derived from its name. Its first members are not audited
   * individually.
   */
  public Group createManaged(
      long id, GroupSource source, @Nullable String externalId, String name, Set<UserId> members)
      throws SQLException {
    String handle = Usernames.allocate(connection, List.of(Group.suggestHandle(name))).getFirst();
    insert(id, handle, name, source, externalId, members);
    return read(id);
  }

  private boolean reserve(String handle) throws SQLException {
    Usernames.lock(connection);
    return Usernames.findTaken(connection, List.of(handle)).isEmpty();
  }

  private void insert(
      long id,
      String handle,
      String name,
      GroupSource source,
      @Nullable String externalId,
      Set<UserId> members)
      throws SQLException {
    withNames(INSERT_GROUP, id, handle, name)
        .set("source", source)
        .set("external_id", externalId)
        .set("now", audit.now())
        .update();
    audit.add(
        Action.GROUP_CREATED
            .on(id)
            .withDetail(handle)
            .with("name", name)
            .with("member_ids", insertMembers(id, members)));
  }

  private Query withNames(Sql sql, long id, String handle, String name) {
    return sql.on(connection)
        .set("group_id", id)
        .set("handle", handle)
        .set("handle_key", SqlValues.nameKey(handle))
        .set("name", name)
        .set("search_key", NameSearchKey.of(name, handle));
  }

  /** Sets the handle and the name. Returns empty if a user or another group has the handle. */
  public Optional<Group> rename(Group group, String handle, String name) throws SQLException {
    if (handle.equals(group.handle()) && name.equals(group.name())) {
      return Optional.of(group);
    }
    if (!SqlValues.nameKey(handle).equals(SqlValues.nameKey(group.handle())) && !reserve(handle)) {
      return Optional.empty();
    }
    withNames(RENAME_GROUP, group.id(), handle, name).update();
    audit.add(
        Action.GROUP_CHANGED
            .on(group.id())
            .withDetail(handle)
            .changed("handle", group.handle(), handle)
            .changed("name", group.name(), name));
    return Optional.of(read(group.id()));
  }

  /** Replaces the linked rooms. Unknown rooms and direct rooms are ignored. */
  public Group replaceRooms(Group group, Collection<RoomId> rooms) throws SQLException {
    List<RoomId> changed =
        REPLACE_ROOMS
            .on(connection)
            .set("group_id", group.id())
            .setLongs("room_ids", rooms, RoomId::value)
            .all(row -> new RoomId(row.getLong(1)));
    if (changed.isEmpty()) {
      return group;
    }
    Set<UserId> members = members(group);
    enqueue(changed, members);
    audit.add(
        Action.GROUP_CHANGED
            .on(group.id())
            .withDetail(group.handle())
            .in(changed)
            .with("linked_room_ids", changed.stream().filter(rooms::contains).toList())
            .with(
                "unlinked_room_ids",
                changed.stream().filter(room -> !rooms.contains(room)).toList())
            .with("member_ids", members));
    return read(group.id());
  }

  public void delete(Group group) throws SQLException {
    Set<UserId> members = members(group);
    DELETE_GROUP.on(connection).set("group_id", group.id()).update();
    enqueue(group.rooms(), members);
    audit.add(
        Action.GROUP_DELETED
            .on(group.id())
            .withDetail(group.handle())
            .in(group.rooms())
            .with("unlinked_room_ids", group.rooms())
            .with("member_ids", members));
  }

  public Set<UserId> members(Group group) throws SQLException {
    return new HashSet<>(
        LIST_MEMBER_IDS
            .on(connection)
            .set("group_id", group.id())
            .all(row -> new UserId(row.getLong(1))));
  }

  /** Writes only the difference, and returns the number of added and removed members. */
  public int replaceMembers(Group group, Set<UserId> members) throws SQLException {
    Set<UserId> current = members(group);
    return addMembers(group, members.stream().filter(user -> !current.contains(user)).toList())
        + removeMembers(group, current.stream().filter(user -> !members.contains(user)).toList());
  }

  /** Returns the number of new members. Unknown and deleted users are ignored. */
  public int addMembers(Group group, Collection<UserId> users) throws SQLException {
    return recordChange(group, Action.GROUP_MEMBER_ADDED, insertMembers(group.id(), users));
  }

  /** Returns the number of removed members. */
  public int removeMembers(Group group, Collection<UserId> users) throws SQLException {
    return recordChange(
        group, Action.GROUP_MEMBER_REMOVED, writeMembers(REMOVE_MEMBERS, group.id(), users));
  }

  private List<UserId> insertMembers(long group, Collection<UserId> users) throws SQLException {
    List<UserId> added = writeMembers(ADD_MEMBERS, group, users);
    if (!added.isEmpty()) {
      MARK_IF_LARGE
          .on(connection)
          .set("group_id", group)
          .set("max_mentioned", MessageChangeRules.MAX_MENTIONED_USERS)
          .update();
    }
    return added;
  }

  private List<UserId> writeMembers(Sql sql, long group, Collection<UserId> users)
      throws SQLException {
    return users.isEmpty()
        ? List.of()
        : sql.on(connection)
            .set("group_id", group)
            .setLongs("user_ids", users, UserId::value)
            .all(row -> new UserId(row.getLong(1)));
  }

  private int recordChange(Group group, Action action, List<UserId> users) throws SQLException {
    if (!users.isEmpty()) {
      enqueue(group.rooms(), users);
      audit.addAll(
          users.stream()
              .map(user -> action.on(user).withDetail(group.handle()).in(group.rooms()))
              .toList());
    }
    return users.size();
  }

  private void enqueue(List<RoomId> rooms, Collection<UserId> users) throws SQLException {
    for (RoomId room : rooms) {
      ENQUEUE
          .on(connection)
          .set("room_id", room)
          .setLongs("user_ids", users, UserId::value)
          .update();
    }
  }
}
