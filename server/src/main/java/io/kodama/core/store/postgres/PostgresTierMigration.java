package io.kodama.core.store.postgres;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageRange;
import io.kodama.core.store.RemoteChunkReader;
import io.kodama.core.store.TierMigration;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlParameters;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Migrates messages between PostgreSQL and the external message store.
 *
 * @param database must have an external store configured
 */
public record PostgresTierMigration(ChatDatabase database) implements TierMigration {

  private static final Sql FIND_NEXT_LOCAL_MESSAGE = Sql.of("find_next_local_message");
  private static final Sql LIST_UNSCHEDULED_MESSAGES = Sql.of("list_unscheduled_messages");
  private static final Sql FIND_NEXT_POSITION = Sql.of("find_next_position");
  private static final Sql LIST_LOCAL_SEQS = Sql.of("list_local_seqs");
  private static final Sql COUNT_LOCAL_REMAINING = Sql.of("count_local_remaining");
  private static final Sql COUNT_REMOTE_REMAINING = Sql.of("count_remote_remaining");
  private static final Sql DETACH_STORE = Sql.of("detach_store");
  private static final Sql ATTACH_STORE = Sql.of("attach_store");
  private static final Sql BEGIN_MOVE_BACK = Sql.of("begin_move_back");
  private static final Sql GET_NEWEST_TRANSACTION = Sql.of("get_newest_transaction");
  private static final Sql ARE_OLDER_TRANSACTIONS_FINISHED =
      Sql.of("are_older_transactions_finished");

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private RemoteTier remote() {
    return Objects.requireNonNull(database.remote(), "no external message store is configured");
  }

  @Override
  public void begin(Direction direction) {
    switch (direction) {
      case OUT -> database.write(ATTACH_STORE).update();
      case BACK -> {
        database.write(BEGIN_MOVE_BACK).update();
        awaitOlderTransactions();
      }
    }
  }

  /**
   * Waits for transactions that started before the switch, because they may still write to the
   * external store.
   */
  private void awaitOlderTransactions() {
    long newest = database.query(GET_NEWEST_TRANSACTION).single(row -> row.getLong(1));
    while (!database
        .query(ARE_OLDER_TRANSACTIONS_FINISHED)
        .set("transaction", newest)
        .single(row -> row.getBoolean(1))) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** A range of positions in a room. */
  private record Window(RoomId room, long from, long to) {

    static Window at(RoomId room, long from) {
      return new Window(room, from, from + RemoteMessageOffloader.BATCH_SIZE - 1);
    }

    Window upTo(long end) {
      return new Window(room, from, Math.min(to, end));
    }

    MessagePosition end() {
      return new MessagePosition(room, to);
    }

    MessageRange.Request toRequest() {
      return MessageRange.Request.first(room, from - 1, to, (int) (to - from + 1));
    }

    <Q extends SqlParameters<Q>> Q bind(Q statement) {
      return statement.set("room_id", room).set("from_seq", from).set("to_seq", to);
    }
  }

  @Override
  public Step move(Direction direction, MessagePosition after) {
    Optional<Window> next =
        switch (direction) {
          case OUT -> nextLocalWindow(after);
          case BACK -> nextWindow(after);
        };
    if (next.isEmpty()) {
      return new Step(0, null);
    }
    Window window = next.get();
    if (direction == Direction.OUT) {
      return new Step(moveOut(window), window.end());
    }
    return ReadBudget.fit(
        window.toRequest().size(),
        size -> {
          Window part = window.upTo(window.from() + size - 1);
          return new Step(withRoomLock(part, connection -> moveBack(connection, part)), part.end());
        });
  }

  private Optional<Window> nextLocalWindow(MessagePosition after) {
    return database
        .query(FIND_NEXT_LOCAL_MESSAGE)
        .set("room_id", after.roomId())
        .set("seq", after.seq())
        .one(row -> Window.at(new RoomId(row.getLong(1)), row.getLong(2)));
  }

  private Optional<Window> nextWindow(MessagePosition after) {
    return database
        .query(FIND_NEXT_POSITION)
        .set("room_id", after.roomId())
        .set("seq", after.seq())
        .one(row -> Window.at(new RoomId(row.getLong(1)), row.getLong(2)).upTo(row.getLong(3)));
  }

  /**
   * Skips messages that recently moved into the database. The servers move those when their
   * retention period ends.
   */
  private int moveOut(Window window) {
    List<MessageRowKey> positions =
        window
            .bind(database.query(LIST_UNSCHEDULED_MESSAGES))
            .all(row -> new MessageRowKey(window.room(), row.getLong(1)));
    return positions.isEmpty() ? 0 : new RemoteMessageOffloader(remote()).move(positions);
  }

  private <T> T withRoomLock(Window window, Work<T> work) {
    return database.transact(
        "move messages of room " + window.room(),
        connection -> {
          RemoteMessageLoader.lockRooms(connection, List.of(window.room()));
          return work.run(connection);
        });
  }

  private int moveBack(Connection connection, Window window) throws SQLException {
    Set<Long> local =
        new HashSet<>(window.bind(LIST_LOCAL_SEQS.on(connection)).all(row -> row.getLong(1)));
    if (local.size() > window.to() - window.from()) {
      return 0;
    }
    RemoteTier remote = remote().withDeadline();
    List<Message> messages =
        new RemoteChunkReader(remote.store(), MessageFields.ALL)
            .readRange(window.room(), window.from(), window.to()).stream()
                .filter(message -> !local.contains(message.seq()))
                .toList();
    if (!messages.isEmpty()) {
      remote.loader().insertRows(connection, messages);
    }
    return messages.size();
  }

  @Override
  public long countRemaining(Direction direction) {
    return database
        .query(direction == Direction.OUT ? COUNT_LOCAL_REMAINING : COUNT_REMOTE_REMAINING)
        .single(row -> row.getLong(1));
  }

  @Override
  public Verification verify(MessagePosition after) {
    Optional<Window> next = nextWindow(after);
    if (next.isEmpty()) {
      return new Verification(new Step(0, null), List.of(), Optional.empty());
    }
    Window window = next.get();
    return new Verification(
        new Step(window.toRequest().size(), window.end()),
        remote().reader(MessageFields.METADATA).lost(window.toRequest()),
        Optional.of(window.room())
            .filter(room -> window.from() == 1 && remote().changes().isNewestChangeMissing(room)));
  }

  @Override
  public int markLostAsDeleted(MessagePosition first, LongSupplier ids, Instant now) {
    Window window = Window.at(first.roomId(), first.seq());
    return withRoomLock(
        window,
        connection ->
            new LostMessageRepair(connection, remote().withDeadline(), ids)
                .replaceLost(window.toRequest(), now));
  }

  /**
   * Finishes the pending deletions in the external store first, because nothing would process them
   * afterwards.
   */
  @Override
  public void detachStore() {
    RemoteStoreCleanup sweep = new RemoteStoreCleanup(database, remote());
    boolean hasMore;
    do {
      hasMore = sweep.step();
    } while (hasMore);
    database.write(DETACH_STORE).update();
  }
}
