package io.kodama.feature.groups;

import io.kodama.core.room.MembershipChange;
import io.kodama.core.store.RoomEvent;
import io.kodama.core.store.StoreEvent;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Backlog;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Applies the queued group changes to room memberships. A batch leaves the queue in the transaction
 * that applies it, under the room's row lock, so any number of processes can run it or crash.
 */
record RoomSyncStore(Database database) {

  private static final Sql GET_BACKLOG = Sql.of("get_backlog");
  private static final Sql LOCK_ROOM = Sql.of(MembershipChange.class, "lock_room");
  private static final Sql NEXT_ROOM = Sql.of("next_room");
  private static final Sql DEQUEUE = Sql.of("dequeue");
  private static final Sql DELETE_GRANTS = Sql.of("delete_grants");
  private static final Sql ADD_MEMBERS = Sql.of("add_members");
  private static final Sql REMOVE_MEMBERS = Sql.of("remove_members");
  private static final Sql FIND_OWNER = Sql.of("find_owner");
  private static final Sql RECORD_CHANGES = Sql.of("record_changes");

  /** Bounds the time for which the room's messages wait for its lock. */
  static final int BATCH_SIZE = 250;

  record Batch(List<UserId> added, List<UserId> removed, Optional<UserId> newOwner) {}

  private record Entry(UserId user, boolean revoked, boolean linked) {}

  /**
   * Returns the next room with queued changes, round-robin, so that a large one delays no other.
   */
  Optional<RoomId> nextRoom(long after) {
    return database.query(NEXT_ROOM).set("after", after).one(row -> new RoomId(row.getLong(1)));
  }

  Batch applyBatch(RoomId room, Instant now) {
    return database.transact(
        "sync the groups of room " + room,
        connection -> {
          LOCK_ROOM.on(connection).set("room_id", room).run();
          List<Entry> entries =
              DEQUEUE
                  .on(connection)
                  .set("room_id", room)
                  .set("limit", BATCH_SIZE)
                  .all(
                      row ->
                          new Entry(
                              new UserId(row.getLong(1)), row.getBoolean(2), row.getBoolean(3)));
          List<UserId> revoked = select(entries, entry -> entry.revoked() || !entry.linked());
          DELETE_GRANTS
              .on(connection)
              .set("room_id", room)
              .setLongs("user_ids", revoked, UserId::value)
              .update();
          Optional<UserId> owner =
              FIND_OWNER.on(connection).set("room_id", room).one(row -> new UserId(row.getLong(1)));
          List<UserId> linked = select(entries, Entry::linked);
          List<UserId> unlinked = select(entries, entry -> !entry.linked());
          List<UserId> added = apply(connection, room, RoomEvent.Kind.JOINED, linked, now);
          List<UserId> removed = apply(connection, room, RoomEvent.Kind.LEFT, unlinked, now);
          return new Batch(
              added,
              removed,
              owner.filter(removed::contains).isPresent()
                  ? MembershipChange.passOwnership(connection, room, now)
                  : Optional.empty());
        });
  }

  private static List<UserId> select(List<Entry> entries, Predicate<Entry> condition) {
    return entries.stream().filter(condition).map(Entry::user).toList();
  }

  private static List<UserId> apply(
      Connection connection, RoomId room, RoomEvent.Kind kind, List<UserId> users, Instant now)
      throws SQLException {
    if (users.isEmpty()) {
      return users;
    }
    boolean joined = kind == RoomEvent.Kind.JOINED;
    Sql statement = joined ? ADD_MEMBERS : REMOVE_MEMBERS;
    List<UserId> changed =
        statement
            .on(connection)
            .set("room_id", room)
            .setLongs("user_ids", users, UserId::value)
            .set("now", now)
            .all(row -> new UserId(row.getLong(1)));
    if (!changed.isEmpty()) {
      RECORD_CHANGES
          .on(connection)
          .set("room_id", room)
          .setLongs("user_ids", changed, UserId::value)
          .set("change", joined ? changed.size() : -changed.size())
          .set("kind", kind)
          .set("now", now)
          .set("kept", RoomEvent.MAX_RETAINED)
          .update();
      new StoreEvent.RoomEventsAdded(room, kind, changed, null, null).publish(connection);
    }
    return changed;
  }

  Backlog backlog() {
    return database.query(GET_BACKLOG).single(Backlog::read);
  }
}
