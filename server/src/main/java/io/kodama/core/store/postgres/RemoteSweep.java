package io.kodama.core.store.postgres;

import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Deletes obsolete data from the external store: copies of messages that have moved into the
 * database, where they may be edited or deleted; entries that were never committed; and deleted
 * rooms. Also moves messages to the external store when their time in the database has expired. The
 * {@link Sweeper} runs it one step at a time. Work that a crash interrupts is repeated.
 */
final class RemoteSweep {

  private static final Sql ANNOUNCED = Sql.of("remote", "left_announcements");
  private static final Sql NUMBER = Sql.of("remote", "number_announcements");
  private static final Sql TAKE = Sql.of("remote", "take_erasures");
  private static final Sql NEXT_ROOM = Sql.of("remote", "next_deleted_room");
  private static final Sql ENDS = Sql.of("remote", "ends_of_rooms");
  private static final Sql HOLD = Sql.of("remote", "hold_removed");
  private static final Sql FORGET_FOLLOWERS = Sql.of("remote", "forget_followers");

  /** Delete the database's remaining data about messages in the external store. */
  private static final List<Sql> FORGET_SOME =
      List.of(
          Sql.of("remote", "forget_details"),
          Sql.of("remote", "forget_mentions"),
          Sql.of("remote", "forget_imported"));

  /** Small enough that each transaction finishes well before the idle-in-transaction timeout. */
  private static final int PLACES_AT_ONCE = 1_000;

  private static final int ROOMS_AT_ONCE = 100;

  /** Larger than any append batch. */
  private static final int LONGEST_APPEND = 10_000;

  private final PostgresDatabase database;
  private final Remote remote;

  RemoteSweep(PostgresDatabase database, Remote remote) {
    this.database = database;
    this.remote = remote;
  }

  /** Runs one step. Returns whether more work may remain. */
  boolean step() {
    numberAnnouncements();
    boolean texts = database.transact("erase texts that are here now", this::erase);
    boolean rests = settleRooms();
    boolean departures = new RemoteDepartures(remote).step();
    return sweepRoom() || texts || rests || departures;
  }

  /** Schedules the erasure of possible copies of messages that failed to move. */
  private void numberAnnouncements() {
    database.transact(
        "look after moves that did not happen",
        connection -> {
          List<RoomId> rooms;
          try (Query statement = ANNOUNCED.on(connection)) {
            statement.set("limit", ROOMS_AT_ONCE);
            rooms = statement.all(row -> new RoomId(row.getLong(1)));
          }
          if (rooms.isEmpty()) {
            return 0;
          }
          RemoteArrivals.lock(connection, rooms);
          try (Query statement = NUMBER.on(connection)) {
            statement.setLongs("room_ids", rooms, RoomId::value);
            return statement.update();
          }
        });
  }

  /** Promptly erases the entries of appends that did not commit. */
  private boolean settleRooms() {
    List<RoomId> rooms = remote.unsettled().stream().limit(ROOMS_AT_ONCE).toList();
    for (RoomId room : rooms) {
      remote.unsettled().remove(room);
      boolean isSettled = false;
      try {
        isSettled =
            database.transact(
                "erase what is no message of room " + room, connection -> settle(connection, room));
      } finally {
        if (!isSettled) {
          remote.unsettled().add(room);
        }
      }
    }
    return rooms.size() == ROOMS_AT_ONCE;
  }

  private boolean settle(Connection connection, RoomId room) throws SQLException {
    RemoteArrivals.lock(connection, List.of(room));
    Optional<Erasure> end;
    try (Query statement = ENDS.on(connection)) {
      statement.setLongs("room_ids", List.of(room), RoomId::value);
      end =
          statement.one(row -> new Erasure(new MessagePlace(room, row.getLong(2)), row.getLong(3)));
    }
    if (end.isPresent()) {
      long last = end.get().place().seq();
      RemoteMessageStore store = remote.hurried().store();
      List<MessagePlace> rest =
          store.run(room, last + 1, last + LONGEST_APPEND).stream().map(MessagePlace::of).toList();
      if (!rest.isEmpty()) {
        store.erase(end.get().number(), rest);
      }
    }
    return true;
  }

  private record Erasure(MessagePlace place, long number) {}

  /**
   * Erases a batch using the greatest of its write numbers. That is safe because a later writer
   * first removes the position from the queue and only then allocates its own number ({@link
   * RemoteDepartures}).
   */
  boolean erase(Connection connection) throws SQLException {
    List<Erasure> erasures;
    try (Query statement = TAKE.on(connection)) {
      statement.set("limit", PLACES_AT_ONCE);
      erasures =
          statement.all(
              row ->
                  new Erasure(
                      new MessagePlace(new RoomId(row.getLong(1)), row.getLong(2)),
                      row.getLong(3)));
    }
    if (!erasures.isEmpty()) {
      long number = erasures.stream().mapToLong(Erasure::number).max().orElseThrow();
      remote.hurried().store().erase(number, erasures.stream().map(Erasure::place).toList());
    }
    return erasures.size() == PLACES_AT_ONCE;
  }

  /**
   * A deleted room.
   *
   * @param end its last position
   * @param heldSeq the position up to which it has been scanned for messages under a legal hold
   */
  private record Gone(RoomId room, RoomHead end, long heldSeq, boolean areHolds) {}

  private boolean sweepRoom() {
    Optional<Gone> next = database.transact("remove messages of a deleted room", this::removeSome);
    if (next.isPresent() && next.get().heldSeq() == DONE) {
      forget(next.get());
    }
    return next.isPresent();
  }

  /** A sentinel position: no data of the room remains in the database. */
  private static final long DONE = Long.MAX_VALUE;

  private Optional<Gone> removeSome(Connection connection) throws SQLException {
    Optional<Gone> next;
    try (Query statement = NEXT_ROOM.on(connection)) {
      next =
          statement.one(
              row ->
                  new Gone(
                      new RoomId(row.getLong(1)),
                      new RoomHead(row.getLong(2), row.getLong(3)),
                      row.getLong(4),
                      row.getBoolean(5)));
    }
    if (next.isEmpty()) {
      return next;
    }
    Gone gone = next.get();
    if (gone.areHolds() && gone.heldSeq() < gone.end().seq()) {
      hold(connection, gone);
      return next;
    }
    return Sweeper.deleteSome(connection, gone.room().value())
            || forgetTraces(connection, gone.room())
        ? next
        : Optional.of(new Gone(gone.room(), gone.end(), DONE, false));
  }

  private void hold(Connection connection, Gone gone) throws SQLException {
    long upTo = Math.min(gone.end().seq(), gone.heldSeq() + PLACES_AT_ONCE);
    List<Message> messages = remote.hurried().store().run(gone.room(), gone.heldSeq() + 1, upTo);
    try (Query statement = HOLD.on(connection)) {
      statement.set("room_id", gone.room().value());
      statement.set("held_seq", upTo);
      RemoteColumns.set(statement, messages);
      statement.update();
    }
  }

  /** Deletes a batch of the room's remaining rows. Returns whether more may remain. */
  private static boolean forgetTraces(Connection connection, RoomId room) throws SQLException {
    try (Query statement = FORGET_FOLLOWERS.on(connection)) {
      statement.set("room_id", room.value());
      statement.update();
    }
    boolean isMore = false;
    for (Sql sql : FORGET_SOME) {
      try (Query statement = sql.on(connection)) {
        statement.set("room_id", room.value());
        statement.set("limit", PLACES_AT_ONCE);
        isMore |= statement.update() >= PLACES_AT_ONCE;
      }
    }
    return isMore;
  }

  /** Deletes the room from the external store, outside a transaction because it may be slow. */
  private void forget(Gone gone) {
    if (gone.end().seq() > 0) {
      long number = database.transact("number the end of a room", RemoteNumbers::next);
      remote.store().forget(number, gone.room(), gone.end());
    }
    database.transact(
        "forget a deleted room", connection -> Sweeper.forget(connection, gone.room().value()));
  }
}
