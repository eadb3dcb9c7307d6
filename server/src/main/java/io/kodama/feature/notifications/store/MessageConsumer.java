package io.kodama.feature.notifications.store;

import io.kodama.core.balance.RoomShare;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A consumer of committed messages, with a checkpoint and a lease per room. Its work is derived
 * only from committed messages and their changes, so producers need not notify it and no
 * notification can be missed.
 *
 * <p>An instance is not thread-safe, but several servers may call concurrently. If a server
 * crashes, its leases expire and another server repeats the work after the last checkpoint.
 *
 * <p>Only relevant rooms have a checkpoint row, and each purpose determines when the row is
 * created. For {@link Purpose#PUSH}, a room gets one as soon as it has a member to notify.
 */
public final class MessageConsumer {

  private static final Sql START_CHECKPOINTS = Sql.of("start_checkpoints");
  private static final Sql LIST_BACKLOGS = Sql.of("list_backlogs");
  private static final Sql LEASE_ROOMS = Sql.of("lease_rooms");
  private static final Sql ADVANCE_CHECKPOINTS = Sql.of("advance_checkpoints");

  private static final int BATCH_SIZE = 10_000;

  private final ChatDatabase database;
  private final String name;

  /** The rooms that have changed since they were last found without a backlog. */
  private final Set<RoomId> unsettled = new LinkedHashSet<>();

  private long cursor = RoomChangeFeed.START;

  private final Supplier<RoomShare> shares;
  private RoomShare share = RoomShare.ALL;

  public MessageConsumer(ChatDatabase database, Purpose purpose) {
    this(database, purpose, () -> RoomShare.ALL);
  }

  /**
   * @param shares returns the rooms of this process. Shares may overlap, because of the leases.
   */
  public MessageConsumer(ChatDatabase database, Purpose purpose, Supplier<RoomShare> shares) {
    this.shares = shares;
    this.database = database;
    this.name = SqlValues.toColumnValue(purpose);
  }

  /** Starts checkpoints at the current head of those of the user's rooms that have none. */
  static int startCheckpoints(Connection connection, Purpose purpose, UserId user)
      throws SQLException {
    return START_CHECKPOINTS.on(connection).set("name", purpose).set("user_id", user).update();
  }

  /** Returns rooms with unprocessed messages or changes. Stops searching once it has 10,000. */
  public List<Backlog> listBacklogs() {
    readChangedRooms();
    List<RoomId> rooms = List.copyOf(unsettled);
    List<Backlog> backlogs = new ArrayList<>();
    for (int from = 0; from < rooms.size() && backlogs.size() < BATCH_SIZE; from += BATCH_SIZE) {
      List<RoomId> batch = rooms.subList(from, Math.min(from + BATCH_SIZE, rooms.size()));
      List<Backlog> found = findBacklogs(batch);
      Set<RoomId> behind = found.stream().map(Backlog::roomId).collect(Collectors.toSet());
      batch.stream().filter(room -> !behind.contains(room)).forEach(unsettled::remove);
      backlogs.addAll(found);
    }
    return backlogs;
  }

  /** A new share starts with all of its rooms, because the changes of the others were ignored. */
  private void readChangedRooms() {
    RoomShare current = shares.get();
    if (!current.equals(share)) {
      share = current;
      cursor = RoomChangeFeed.START;
      unsettled.clear();
    }
    cursor =
        database
            .roomChanges()
            .readIds(
                cursor,
                room -> {
                  if (current.includes(room)) {
                    unsettled.add(room);
                  }
                });
  }

  /** Returns whether the last listing showed that there is no work until the next commit. */
  public boolean isIdle() {
    return unsettled.isEmpty();
  }

  private List<Backlog> findBacklogs(List<RoomId> rooms) {
    return database
        .query(LIST_BACKLOGS)
        .setLongs("room_ids", rooms, RoomId::value)
        .set("name", name)
        .all(
            row ->
                new Backlog(
                    new RoomId(row.getLong("room_id")),
                    new RoomHead(row.getLong("seq"), row.getLong("rev")),
                    new RoomHead(row.getLong("head_seq"), row.getLong("head_rev"))));
  }

  /**
   * Acquires exclusive leases on rooms. Skips rooms that are already leased or whose checkpoint has
   * advanced since they were listed.
   */
  public Set<RoomId> acquire(Collection<Backlog> rooms, Instant now, Instant until) {
    return new HashSet<>(
        database
            .query(LEASE_ROOMS)
            .set("name", name)
            .set("until", until)
            .setLongs("room_ids", rooms, room -> room.roomId().value())
            .setLongs("seqs", rooms, room -> room.checkpoint().seq())
            .setLongs("revs", rooms, room -> room.checkpoint().rev())
            .set("now", now)
            .all(row -> new RoomId(row.getLong(1))));
  }

  /** Advances the checkpoints of rooms, never backward, and releases their leases. */
  public void advance(Map<RoomId, RoomHead> checkpoints) {
    if (checkpoints.isEmpty()) {
      return;
    }
    Map<RoomId, RoomHead> sorted = new TreeMap<>(checkpoints);
    database
        .query(ADVANCE_CHECKPOINTS)
        .set("name", name)
        .setLongs("room_ids", sorted.keySet(), RoomId::value)
        .setLongs("seqs", sorted.values(), RoomHead::seq)
        .setLongs("revs", sorted.values(), RoomHead::rev)
        .update();
  }

  /** Identifies a consumer. */
  public enum Purpose {
    /** Sends push notifications for undelivered messages. */
    PUSH,
    /** Matches keywords, in the rooms of users who have any. */
    KEYWORDS
  }

  /**
   * The unprocessed part of a room.
   *
   * @param checkpoint the position up to which everything is processed
   * @param head the room's latest position
   */
  public record Backlog(RoomId roomId, RoomHead checkpoint, RoomHead head) {

    /** Returns the number of unprocessed messages and changes. */
    public long remaining() {
      return head.seq() - checkpoint.seq() + head.rev() - checkpoint.rev();
    }
  }
}
