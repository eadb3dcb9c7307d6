package io.kodama.feature.notifications.store;

import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A consumer of committed messages, with a checkpoint and a lease per room. Its work is derived
 * only from committed messages and their changes, so producers need not notify it and no
 * notification can be missed.
 *
 * <p>Several servers may call concurrently. If a server crashes, its leases expire and another
 * server repeats the work after the last checkpoint.
 */
public final class Follower {

  // A message consumer with its checkpoints in PostgreSQL. Only relevant rooms have a row, and each
  // purpose determines when the row is created. For {@link Purpose#PUSH}, a room gets one as soon
  // as it has a member to notify.

  private static final Sql BEHIND = Sql.of("followers", "rooms_behind");
  private static final Sql TAKE = Sql.of("followers", "take_rooms");
  private static final Sql ADVANCE = Sql.of("followers", "advance_follower");

  private final PostgresDatabase database;
  private final String name;

  public Follower(PostgresDatabase database, Purpose purpose) {
    this.database = database;
    this.name = SqlValues.word(purpose);
  }

  /** Returns up to 10,000 rooms with unprocessed messages or changes. */
  public List<Behind> behind() {
    return database.autocommit(
        "look for rooms that wait for " + name,
        connection -> {
          try (Query statement = BEHIND.on(connection)) {
            statement.set("name", name);
            return statement.all(
                row ->
                    new Behind(
                        new RoomId(row.getLong(1)),
                        new RoomHead(row.getLong(2), row.getLong(3)),
                        new RoomHead(row.getLong(4), row.getLong(5))));
          }
        });
  }

  /**
   * Acquires exclusive leases on rooms. Skips rooms that are already leased or whose checkpoint has
   * advanced since they were listed.
   */
  public Set<RoomId> take(Collection<Behind> rooms, Instant now, Instant until) {
    return database.autocommit(
        "take rooms for " + name,
        connection -> {
          try (Query statement = TAKE.on(connection)) {
            statement.set("name", name);
            statement.set("until", until);
            statement.setLongs("room_ids", rooms, room -> room.roomId().value());
            statement.setLongs("seqs", rooms, room -> room.done().seq());
            statement.setLongs("revs", rooms, room -> room.done().rev());
            statement.set("now", now);
            return new HashSet<>(statement.all(row -> new RoomId(row.getLong(1))));
          }
        });
  }

  /** Advances the checkpoints of rooms, never backward, and releases their leases. */
  public void advance(Map<RoomId, RoomHead> places) {
    if (places.isEmpty()) {
      return;
    }
    Map<RoomId, RoomHead> inOrder = new TreeMap<>(places);
    database.autocommit(
        "advance " + name + " in " + places.size() + " rooms",
        connection -> {
          try (Query statement = ADVANCE.on(connection)) {
            statement.set("name", name);
            statement.setLongs("room_ids", inOrder.keySet(), RoomId::value);
            statement.setLongs("seqs", inOrder.values(), RoomHead::seq);
            statement.setLongs("revs", inOrder.values(), RoomHead::rev);
            return statement.update();
          }
        });
  }

  /** Identifies a consumer. */
  public enum Purpose {
    /** Sends push notifications for undelivered messages. */
    PUSH
  }

  /**
   * The unprocessed part of a room.
   *
   * @param done the position up to which everything is processed
   * @param head the room's latest position
   */
  public record Behind(RoomId roomId, RoomHead done, RoomHead head) {

    /** Returns the number of unprocessed messages and changes. */
    public long left() {
      return head.seq() - done.seq() + head.rev() - done.rev();
    }
  }
}
