package io.kodama.core.store.postgres;

import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMoves;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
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

/** Migrates messages between PostgreSQL and the external message store. */
public final class PostgresRemoteMoves implements RemoteMoves {

  private static final Sql NEXT_ROW = Sql.of("remote_moves", "next_row");
  private static final Sql UNEXPECTED = Sql.of("remote_moves", "unexpected_rows");
  private static final Sql NEXT_PLACE = Sql.of("remote_moves", "next_place");
  private static final Sql SEQS = Sql.of("remote_moves", "seqs_here");
  private static final Sql LEFT_HERE = Sql.of("remote_moves", "left_here");
  private static final Sql LEFT_THERE = Sql.of("remote_moves", "left_there");
  private static final Sql END_USE = Sql.of("remote_moves", "end_use");
  private static final Sql BEGIN_USE = Sql.of("remote_moves", "begin_use");
  private static final Sql BEGIN_RETURN = Sql.of("remote_moves", "begin_return");
  private static final Sql NEWEST = Sql.of("remote_moves", "newest_transaction");
  private static final Sql ARE_OVER = Sql.of("remote_moves", "are_all_over");

  private static final Duration PAUSE = Duration.ofMillis(20);

  private final PostgresDatabase database;

  /**
   * Creates the migration.
   *
   * @param database must have an external store configured
   */
  public PostgresRemoteMoves(PostgresDatabase database) {
    this.database = database;
  }

  private Remote remote() {
    return Objects.requireNonNull(database.remote(), "there is no remote store");
  }

  @Override
  public void begin(Way way) {
    switch (way) {
      case OUT -> database.write("begin to use another store", BEGIN_USE, statement -> {});
      case BACK -> {
        database.write("put no more into another store", BEGIN_RETURN, statement -> {});
        awaitOlderTransactions();
      }
    }
  }

  /**
   * Waits for transactions that started before the switch, because they may still write to the
   * external store.
   */
  private void awaitOlderTransactions() {
    long newest = ask(NEWEST, _ -> {}, row -> row.getLong(1));
    while (!ask(ARE_OVER, asked -> asked.set("transaction", newest), row -> row.getBoolean(1))) {
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  /** Runs a query that returns exactly one row. */
  private <T> T ask(Sql question, Database.Values values, Query.Reader<T> reader) {
    return database.autocommit(
        "look after a move of messages",
        connection -> {
          try (Query statement = question.on(connection)) {
            values.set(statement);
            return statement.one(reader).orElseThrow();
          }
        });
  }

  /** A range of positions in a room. */
  private record Window(RoomId room, long from, long to) {

    static Window at(RoomId room, long from) {
      return new Window(room, from, from + RemoteDepartures.PLACES_AT_ONCE - 1);
    }

    Window upTo(long end) {
      return new Window(room, from, Math.min(to, end));
    }

    MessagePlace end() {
      return new MessagePlace(room, to);
    }

    Part.Asked part() {
      return Part.Asked.first(room, from - 1, to, (int) (to - from + 1));
    }

    void set(Query statement) throws SQLException {
      statement.set("room_id", room.value());
      statement.set("from_seq", from);
      statement.set("to_seq", to);
    }
  }

  @Override
  public Step move(Way way, MessagePlace after) {
    Optional<Window> next =
        switch (way) {
          case OUT -> nextRow(after);
          case BACK -> nextPlace(after);
        };
    if (next.isEmpty()) {
      return new Step(0, null);
    }
    Window window = next.get();
    int moved =
        way == Way.OUT
            ? moveOut(window)
            : inRoom(window, connection -> moveBack(connection, window));
    return new Step(moved, window.end());
  }

  private Optional<Window> nextRow(MessagePlace after) {
    return database.autocommit(
        "look for the next message",
        connection -> {
          try (Query statement = NEXT_ROW.on(connection)) {
            statement.set("room_id", after.roomId().value());
            statement.set("seq", after.seq());
            return statement.one(row -> Window.at(new RoomId(row.getLong(1)), row.getLong(2)));
          }
        });
  }

  private Optional<Window> nextPlace(MessagePlace after) {
    return database.autocommit(
        "look for the next place",
        connection -> {
          try (Query statement = NEXT_PLACE.on(connection)) {
            statement.set("room_id", after.roomId().value());
            statement.set("seq", after.seq());
            return statement.one(
                row -> Window.at(new RoomId(row.getLong(1)), row.getLong(2)).upTo(row.getLong(3)));
          }
        });
  }

  /**
   * Skips messages that recently moved into the database. The servers move those when their
   * retention period ends.
   */
  private int moveOut(Window window) {
    List<Place> places =
        database.autocommit(
            "look for messages to move",
            connection -> {
              try (Query statement = UNEXPECTED.on(connection)) {
                window.set(statement);
                return statement.all(row -> new Place(window.room(), row.getLong(1)));
              }
            });
    return places.isEmpty() ? 0 : new RemoteDepartures(remote()).move(places);
  }

  private <T> T inRoom(Window window, Work<T> work) {
    return database.transact(
        "move messages of room " + window.room(),
        connection -> {
          RemoteArrivals.lock(connection, List.of(window.room()));
          return work.run(connection);
        });
  }

  private int moveBack(Connection connection, Window window) throws SQLException {
    Set<Long> here;
    try (Query statement = SEQS.on(connection)) {
      window.set(statement);
      here = new HashSet<>(statement.all(row -> row.getLong(1)));
    }
    if (here.size() > window.to() - window.from()) {
      return 0;
    }
    Remote remote = remote().hurried();
    List<Message> messages =
        remote.store().run(window.room(), window.from(), window.to()).stream()
            .filter(message -> !here.contains(message.seq()))
            .toList();
    if (!messages.isEmpty()) {
      remote.arrivals().admit(connection, messages);
    }
    return messages.size();
  }

  @Override
  public long left(Way way) {
    return ask(way == Way.OUT ? LEFT_HERE : LEFT_THERE, _ -> {}, row -> row.getLong(1));
  }

  @Override
  public Look look(MessagePlace after) {
    Optional<Window> next = nextPlace(after);
    if (next.isEmpty()) {
      return new Look(new Step(0, null), List.of(), Optional.empty());
    }
    Window window = next.get();
    return new Look(
        new Step(window.part().size(), window.end()),
        remote().rows().lost(window.part()),
        Optional.of(window.room())
            .filter(room -> window.from() == 1 && remote().changes().lacksNewest(room)));
  }

  @Override
  public int giveUp(MessagePlace first, LongSupplier ids, Instant now) {
    Window window = Window.at(first.roomId(), first.seq());
    return inRoom(
        window,
        connection ->
            new RemoteLosses(connection, remote().hurried(), ids).giveUp(window.part(), now));
  }

  /**
   * Finishes the pending deletions in the external store first, because nothing would process them
   * afterwards.
   */
  @Override
  public void endUse() {
    RemoteSweep sweep = new RemoteSweep(database, remote());
    boolean isMore;
    do {
      isMore = sweep.step();
    } while (isMore);
    database.write("end the use of another store", END_USE, statement -> {});
  }
}
