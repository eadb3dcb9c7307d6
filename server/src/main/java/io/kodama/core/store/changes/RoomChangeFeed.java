package io.kodama.core.store.changes;

import io.kodama.model.RoomId;
import io.kodama.platform.db.CommitMonitor;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.ChangeSignal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reports which rooms have changed, whichever process changed them. Triggers write their IDs to
 * {@code change_log}, so the cost of a read follows the changes and not the number of rooms.
 *
 * <p>Each consumer keeps a cursor. The result is {@linkplain ChangedRooms#complete complete} on the
 * first read, after a failover or restore, and if the cursor is several minutes old. Thread-safe;
 * blocks.
 */
public final class RoomChangeFeed {

  /** The cursor of a consumer's first read. */
  public static final long START = 0;

  /** The topic of every change to a room, including new messages. */
  public static final String ROOMS = "rooms";

  /**
   * The topic of archived, unarchived, newly private and deleted rooms. Removals and bans signal it
   * too, without listing their room.
   */
  public static final String ACCESS = "room_access";

  private static final Sql LIST_CHANGED = Sql.of("list_changed_rooms");
  private static final Sql LIST_ALL = Sql.of("list_all_rooms");
  private static final Sql LIST_KNOWN = Sql.of("list_known_and_archived_rooms");
  private static final Sql LIST_ROOMS = Sql.of("list_rooms");
  private static final int PAGE_SIZE = 10_000;

  /** Looking up this many unwanted rooms costs about as much as a second statement. */
  private static final int MAX_UNFILTERED_ROOMS = 32;

  /** Covers about four minutes in a busy process that has all roles. */
  private static final int MAX_CURSORS = 2_000;

  /** The result of one statement. Rooms that it did not find or look up have only an ID. */
  private record Changes(
      Map<RoomId, RoomState> found,
      Set<RoomId> others,
      boolean isJoined,
      boolean isReset,
      long cursor) {}

  private final Database database;
  private final AtomicLong startedReads = new AtomicLong();
  private final NavigableMap<Long, String> positions = new ConcurrentSkipListMap<>();

  public RoomChangeFeed(Database database) {
    this.database = database;
  }

  /** Returns the signal on which consumers wait. See {@link CommitMonitor#changes}. */
  public ChangeSignal changes(String topic) {
    return database.commitMonitor().changes(topic);
  }

  public MemberChangeStore members() {
    return new MemberChangeStore(database);
  }

  /**
   * Returns a cursor that only results which include all commits up to now will exceed. Does not
   * block.
   */
  public long now() {
    return startedReads.get();
  }

  /** Returns the changes after a cursor, including every commit before this call. */
  public ChangedRooms read(long cursor) {
    return orReload(query(ROOMS, cursor, Integer.MAX_VALUE), this::listAll);
  }

  /**
   * Like {@link #read(long)}, but a complete result has only the caller's known rooms and the
   * archived ones.
   */
  public ChangedRooms read(
      String topic, long cursor, Supplier<? extends Collection<RoomId>> known) {
    return orReload(query(topic, cursor, Integer.MAX_VALUE), () -> listKnown(known.get()));
  }

  /**
   * Like {@link #read(String, long, Supplier)} for {@link #ROOMS}, but may omit unknown rooms. Its
   * cost then follows the changes of the known ones.
   */
  public ChangedRooms readKnown(
      long cursor, Supplier<? extends Collection<RoomId>> known, Predicate<RoomId> isKnown) {
    Changes changes = query(ROOMS, cursor, MAX_UNFILTERED_ROOMS);
    if (!changes.isJoined() && !changes.isReset()) {
      changes.others().removeIf(isKnown.negate());
      changes
          .found()
          .putAll(
              states(
                  database
                      .query(LIST_ROOMS)
                      .setLongs("room_ids", changes.others(), RoomId::value)));
      changes.others().removeIf(changes.found()::containsKey);
    }
    return orReload(changes, () -> listKnown(known.get()));
  }

  /**
   * Passes the IDs of the changed and deleted rooms to a consumer, without looking them up.
   *
   * @return the next cursor
   */
  public long readIds(long cursor, Consumer<RoomId> consumer) {
    Changes changes = query(ROOMS, cursor, 0);
    (changes.isReset() ? listAll().keySet() : changes.others()).forEach(consumer);
    return changes.cursor();
  }

  /**
   * A reload follows the query for the position, so the next read has whatever changes during it.
   */
  private static ChangedRooms orReload(Changes changes, Supplier<Map<RoomId, RoomState>> reload) {
    return new ChangedRooms(
        changes.isReset() ? reload.get() : changes.found(),
        changes.others(),
        changes.isReset(),
        changes.cursor());
  }

  private Changes query(String topic, long cursor, int maxJoined) {
    long next = startedReads.incrementAndGet();
    Changes changes =
        database
            .query(LIST_CHANGED)
            .set("position", positions.get(cursor))
            .set("topic", topic)
            .set("max_joined", maxJoined)
            .single(
                rows -> {
                  positions.put(next, rows.getString("next_position"));
                  Changes read =
                      new Changes(
                          new HashMap<>(),
                          new HashSet<>(),
                          rows.getBoolean("is_joined"),
                          rows.getBoolean("is_reset"),
                          next);
                  do {
                    if (rows.getObject("last_seq") != null) {
                      read.found().put(new RoomId(rows.getLong("room_id")), state(rows));
                    } else if (rows.getObject("room_id") != null) {
                      read.others().add(new RoomId(rows.getLong("room_id")));
                    }
                  } while (rows.next());
                  return read;
                });
    positions.headMap(next - MAX_CURSORS).clear();
    return changes;
  }

  private Map<RoomId, RoomState> listKnown(Collection<RoomId> known) {
    return states(database.query(LIST_KNOWN).setLongs("room_ids", known, RoomId::value));
  }

  private Map<RoomId, RoomState> listAll() {
    Map<RoomId, RoomState> rooms = new HashMap<>();
    long after = Long.MIN_VALUE;
    while (true) {
      Map<RoomId, RoomState> page =
          states(database.query(LIST_ALL).set("after", after).set("limit", PAGE_SIZE));
      rooms.putAll(page);
      if (page.size() < PAGE_SIZE) {
        return rooms;
      }
      after = Collections.max(page.keySet()).value();
    }
  }

  private static Map<RoomId, RoomState> states(PooledQuery query) {
    return query.toMap(row -> new RoomId(row.getLong("room_id")), RoomChangeFeed::state);
  }

  private static RoomState state(ResultSet row) throws SQLException {
    return new RoomState(
        row.getLong("last_seq"),
        row.getLong("last_rev"),
        row.getLong("state_rev"),
        row.getBoolean("archived"));
  }
}
