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
 * Somebody who reads along with what is stored and does something about it, in a place of their
 * own: how far they have come in each room, and which server is at work on it. What they do can be
 * derived from committed messages and their changes alone, so nobody has to tell them anything, and
 * nobody can forget to.
 *
 * <p>Several servers may call at once. Rooms are taken for a time: who dies with them leaves them
 * to others, who do again what was not written down as done.
 */
public final class Follower {

  // A follower on PostgreSQL. Only rooms that concern it have a row; who gives it one is up to its
  // purpose. Those of {@link Purpose#PUSH} get theirs from the moment that they have somebody to
  // notify.

  private static final Sql BEHIND = Sql.of("followers", "rooms_behind");
  private static final Sql TAKE = Sql.of("followers", "take_rooms");
  private static final Sql ADVANCE = Sql.of("followers", "advance_follower");

  private final PostgresDatabase database;
  private final String name;

  public Follower(PostgresDatabase database, Purpose purpose) {
    this.database = database;
    this.name = SqlValues.word(purpose);
  }

  /** Rooms in which something is not dealt with; 10,000 at most. */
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
   * Takes rooms, to deal with them alone; those that nobody else has, and in which nobody has moved
   * on since they were found.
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

  /** Moves on in rooms, never back, and gives them to whoever wants them next. */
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

  /** What is done. */
  public enum Purpose {
    /** People are notified of what did not reach them. */
    PUSH
  }

  /**
   * @param done up to where all is dealt with
   * @param head where the room stands
   */
  public record Behind(RoomId roomId, RoomHead done, RoomHead head) {

    /** How many messages and changes are left. */
    public long left() {
      return head.seq() - done.seq() + head.rev() - done.rev();
    }
  }
}
