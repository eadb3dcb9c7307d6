package io.kodama.store.postgres;

import io.kodama.message.Message;
import io.kodama.message.RoomId;
import io.kodama.store.MessagePlace;
import io.kodama.store.RemoteMessageStore;
import io.kodama.store.RemoteMoves;
import io.kodama.store.StoreUnavailableException;
import io.kodama.store.postgres.PostgresDatabase.Work;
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

/** Moves between PostgreSQL and the store that it was given for plain messages. */
public final class PostgresRemoteMoves implements RemoteMoves {

  private static final Sql NEXT_ROW = Sql.of("remote", "next_row");
  private static final Sql FORGET = Sql.of("remote", "forget_erasures");
  private static final Sql LIST = Sql.of("remote", "list_erasures");
  private static final Sql TAKE_OFF = Sql.of("remote", "take_off_list");
  private static final Sql ROWS = Sql.of("remote", "rows_to_move");

  private static final Sql DELETE =
      Sql.together(Sql.of("remote", "begin_move"), Sql.of("remote", "delete_moved"));

  private static final Sql NEXT_PLACE = Sql.of("remote", "next_place");
  private static final Sql SEQS = Sql.of("remote", "seqs_here");
  private static final Sql STORE = Sql.of("remote", "store_rows");
  private static final Sql LEFT_HERE = Sql.of("remote", "left_here");
  private static final Sql LEFT_THERE = Sql.of("remote", "left_there");
  private static final Sql END_USE = Sql.of("remote", "end_use");
  private static final Sql BEGIN_USE = Sql.of("remote", "begin_use");
  private static final Sql BEGIN_RETURN = Sql.of("remote", "begin_return");
  private static final Sql NEWEST = Sql.of("remote", "newest_transaction");
  private static final Sql ARE_OVER = Sql.of("remote", "are_all_over");

  private static final Duration PAUSE = Duration.ofMillis(20);

  /** Few enough that who writes in the room waits for some hundredths of a second. */
  private static final int PLACES_AT_ONCE = 1_000;

  private final PostgresDatabase database;

  /**
   * @param database that was told where plain messages lie
   */
  public PostgresRemoteMoves(PostgresDatabase database) {
    this.database = database;
  }

  private Remote remote() {
    return Objects.requireNonNull(database.remote(), "there is no store for plain messages");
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

  /** They may not have seen what was just decided, and put messages there still. */
  private void awaitOlderTransactions() {
    long newest = ask(NEWEST, _ -> {}, row -> row.getLong(1));
    while (!ask(ARE_OVER, asked -> asked.set("transaction", newest), row -> row.getBoolean(1))) {
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  /** What a statement answers in one row. */
  private <T> T ask(Sql question, PostgresDatabase.Values values, Query.Reader<T> reader) {
    return database.autocommit(
        "look after a move of messages",
        connection -> {
          try (Query statement = question.on(connection)) {
            values.set(statement);
            return statement.one(reader).orElseThrow();
          }
        });
  }

  /** Some places of a room. */
  private record Window(RoomId room, long from, long to) {

    static Window at(RoomId room, long from) {
      return new Window(room, from, from + PLACES_AT_ONCE - 1);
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
   * In two transactions. The first has the places erased that are about to be written, with a
   * greater number: if the second fails, no copy stays behind of messages that may be deleted here
   * one day. If it does not, nothing is left to be erased.
   */
  private int moveOut(Window window) {
    int moved = 0;
    Optional<Numbers> listed = list(window);
    while (listed.isPresent()) {
      Numbers numbers = listed.get();
      moved += inRoom(window, connection -> moveOut(connection, window, numbers));
      listed = list(window);
    }
    return moved;
  }

  /**
   * @param put of the write that puts messages there
   * @param erasure of the one that would erase them
   */
  private record Numbers(long put, long erasure) {}

  /** Nothing when there is no message to move. */
  private Optional<Numbers> list(Window window) {
    return inRoom(
        window,
        connection -> {
          List<Message> messages = rowsToMove(connection, window);
          if (messages.isEmpty()) {
            return Optional.empty();
          }
          try (Query statement = FORGET.on(connection)) {
            setPlaces(statement, window, messages);
            statement.update();
          }
          Numbers numbers =
              new Numbers(RemoteNumbers.next(connection), RemoteNumbers.next(connection));
          try (Query statement = LIST.on(connection)) {
            setPlaces(statement, window, messages);
            statement.set("number", numbers.erasure());
            statement.update();
          }
          return Optional.of(numbers);
        });
  }

  private <T> T inRoom(Window window, Work<T> work) {
    return database.transact(
        "move plain messages of room " + window.room(),
        connection -> {
          RemoteArrivals.lock(connection, List.of(window.room()));
          return work.run(connection);
        });
  }

  private static List<Message> rowsToMove(Connection connection, Window window)
      throws SQLException {
    try (Query statement = ROWS.on(connection)) {
      window.set(statement);
      return statement.all(Rows::message);
    }
  }

  private static void setPlaces(Query statement, Window window, List<Message> messages)
      throws SQLException {
    statement.set("room_id", window.room().value());
    statement.setLongs("seqs", messages, Message::seq);
  }

  /** Those that are on the list. A copy is read back before the row goes. */
  private int moveOut(Connection connection, Window window, Numbers numbers) throws SQLException {
    List<Message> rows = rowsToMove(connection, window);
    Set<Long> listed;
    try (Query statement = TAKE_OFF.on(connection)) {
      setPlaces(statement, window, rows);
      statement.set("number", numbers.erasure());
      listed = new HashSet<>(statement.all(row -> row.getLong(1)));
    }
    List<Message> messages =
        rows.stream().filter(message -> listed.contains(message.seq())).toList();
    if (messages.isEmpty()) {
      return 0;
    }
    RemoteMessageStore store = remote().hurried().store();
    store.put(numbers.put(), messages);
    Set<Message> there =
        new HashSet<>(
            store.run(window.room(), messages.getFirst().seq(), messages.getLast().seq()));
    if (!there.containsAll(messages)) {
      String failure = "messages of room " + window.room() + " read otherwise than they were put";
      throw new StoreUnavailableException(failure, new IllegalStateException(failure));
    }
    try (Query statement = DELETE.on(connection)) {
      setPlaces(statement, window, messages);
      statement.run();
    }
    return messages.size();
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
    List<Message> messages =
        remote().hurried().store().run(window.room(), window.from(), window.to()).stream()
            .filter(message -> !here.contains(message.seq()))
            .toList();
    if (!messages.isEmpty()) {
      try (Query statement = STORE.on(connection)) {
        RemoteColumns.set(statement, messages);
        statement.set("number", RemoteNumbers.next(connection));
        statement.update();
      }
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
      return new Look(new Step(0, null), List.of());
    }
    Window window = next.get();
    return new Look(
        new Step(window.part().size(), window.end()), remote().rows().lost(window.part()));
  }

  @Override
  public int giveUp(MessagePlace first, LongSupplier ids, Instant now) {
    Window window = Window.at(first.roomId(), first.seq());
    return inRoom(
        window,
        connection ->
            new RemoteLosses(connection, remote().hurried(), ids).giveUp(window.part(), now));
  }

  /** Nobody would take away there what is on the list afterwards. */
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
