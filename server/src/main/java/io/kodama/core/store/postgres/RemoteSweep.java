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
 * Removes from the remote store what must not lie there any more: texts that have come into the
 * database, where they may be edited or deleted, texts that never became messages, and deleted
 * rooms; and has messages go there whose stay in the database is over. A step at a time, for the
 * {@link Sweeper}; what a crash interrupts is done again.
 */
final class RemoteSweep {

  private static final Sql ANNOUNCED = Sql.of("remote", "left_announcements");
  private static final Sql NUMBER = Sql.of("remote", "number_announcements");
  private static final Sql TAKE = Sql.of("remote", "take_erasures");
  private static final Sql NEXT_ROOM = Sql.of("remote", "next_deleted_room");
  private static final Sql ENDS = Sql.of("remote", "ends_of_rooms");
  private static final Sql HOLD = Sql.of("remote", "hold_removed");
  private static final Sql FORGET_FOLLOWERS = Sql.of("remote", "forget_followers");

  /** What else the database has of messages that lie there. */
  private static final List<Sql> FORGET_SOME =
      List.of(
          Sql.of("remote", "forget_details"),
          Sql.of("remote", "forget_mentions"),
          Sql.of("remote", "forget_imported"));

  /** Few enough that each transaction is over long before its session would be ended. */
  private static final int PLACES_AT_ONCE = 1_000;

  private static final int ROOMS_AT_ONCE = 100;

  /** More than any batch has. */
  private static final int LONGEST_APPEND = 10_000;

  private final PostgresDatabase database;
  private final Remote remote;

  RemoteSweep(PostgresDatabase database, Remote remote) {
    this.database = database;
    this.remote = remote;
  }

  /** Whether there may be more to do. */
  boolean step() {
    numberAnnouncements();
    boolean texts = database.transact("erase texts that are here now", this::erase);
    boolean rests = settleRooms();
    boolean departures = new RemoteDepartures(remote).step();
    return sweepRoom() || texts || rests || departures;
  }

  /** Has erased what may lie there of messages that failed to move. */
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

  /** Erases what failed to become messages, before it can lie there for long. */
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
   * The greatest of their numbers does for all: who puts a message into such a place later takes it
   * off this list first, and its own number afterwards ({@link RemoteDepartures}).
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
   * @param end where it stood last
   * @param heldSeq up to where it was looked through for what a legal hold keeps
   */
  private record Gone(RoomId room, RoomHead end, long heldSeq, boolean areHolds) {}

  private boolean sweepRoom() {
    Optional<Gone> next = database.transact("remove messages of a deleted room", this::removeSome);
    if (next.isPresent() && next.get().heldSeq() == DONE) {
      forget(next.get());
    }
    return next.isPresent();
  }

  /** Instead of a place: nothing of the room is left in the database. */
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

  /** Whether there may be more. */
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

  /** Outside a transaction, as it may take a while. */
  private void forget(Gone gone) {
    if (gone.end().seq() > 0) {
      long number = database.transact("number the end of a room", RemoteNumbers::next);
      remote.store().forget(number, gone.room(), gone.end());
    }
    database.transact(
        "forget a deleted room", connection -> Sweeper.forget(connection, gone.room().value()));
  }
}
