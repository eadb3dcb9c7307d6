package io.kodama.store.postgres;

import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.store.Actor;
import io.kodama.store.AuditStore.Action;
import io.kodama.store.ListenerStore;
import io.kodama.store.RoomHead;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** See {@link ListenerStore}. */
public final class PostgresListenerStore implements ListenerStore {

  private static final int MOST_SHOWN = 1_000;

  private static final Sql INSERT = Sql.of("listeners", "insert_listener");
  private static final Sql LIST = Sql.of("listeners", "list_listeners");
  private static final Sql DELETE = Sql.of("listeners", "delete_listener");
  private static final Sql TAKE = Sql.of("listeners", "take_listener");
  private static final Sql ADVANCE = Sql.of("listeners", "advance_listener");
  private static final Sql RELEASE = Sql.of("listeners", "release_listener");
  private static final Sql LOCK_ADMIN = Sql.of("listeners", "lock_admin");
  private static final Sql CONFIRM = Sql.of("listeners", "confirm_listener");
  private static final Sql HOLDS = Sql.of("listeners", "holds_lease");
  private static final Sql DISABLE = Sql.of("listeners", "disable_listener");
  private static final Sql NOTE_FAILURE = Sql.of("listeners", "note_failure");
  private static final Sql CHANGE_TIME = Sql.of("listeners", "change_time");
  private static final Sql GIVE_UP = Sql.of("listeners", "give_up");
  private static final Sql UNTOLD = Sql.of("listeners", "list_untold");
  private static final Sql AGAIN = Sql.of("listeners", "untold_again");
  private static final Sql TELL_AGAIN = Sql.of("listeners", "tell_again");
  private static final Sql FORGET = Sql.of("listeners", "forget_untold");

  private final PostgresDatabase database;

  public PostgresListenerStore(PostgresDatabase database) {
    this.database = database;
  }

  @Override
  public Added add(Listener listener, String secret, Actor by) {
    return database.transact(
        "add a listener",
        connection -> {
          if (!lockAdmin(connection, listener.roomId(), listener.madeBy())) {
            return Added.NOT_ADMIN;
          }
          try (Query statement = INSERT.on(connection)) {
            statement.set("listener_id", listener.id());
            statement.set("room_id", listener.roomId().value());
            statement.set("url", listener.url());
            statement.set("secret", secret);
            statement.set("made_by", listener.madeBy().value());
            statement.set("now", listener.createdAt());
            statement.set("most", MOST);
            if (statement.update() == 0) {
              return Added.TOO_MANY;
            }
          }
          new AuditLog(connection, by, listener.createdAt())
              .add(Action.LISTENER_ADDED, listener.roomId().toString(), listener.url());
          return Added.DONE;
        });
  }

  private static boolean lockAdmin(Connection connection, RoomId room, UserId user)
      throws SQLException {
    try (Query statement = LOCK_ADMIN.on(connection)) {
      statement.set("room_id", room.value());
      statement.set("user_id", user.value());
      return statement.one(_ -> true).isPresent();
    }
  }

  @Override
  public List<Listener> list(RoomId room) {
    return select(
        "list outgoing webhooks",
        LIST,
        statement -> statement.set("room_id", room.value()),
        PostgresListenerStore::listener);
  }

  private static Listener listener(ResultSet row) throws SQLException {
    String paused = row.getString(8);
    return new Listener(
        row.getLong(1),
        new RoomId(row.getLong(2)),
        row.getString(3),
        new UserId(row.getLong(4)),
        Rows.instant(row, 5),
        row.getString(6),
        row.getLong(7),
        paused == null ? null : Pause.valueOf(paused.toUpperCase(Locale.ROOT)));
  }

  @Override
  public boolean remove(long id, RoomId room, Actor by, Instant now) {
    return database.transact(
        "remove a listener",
        connection -> {
          try (Query statement = DELETE.on(connection)) {
            statement.set("listener_id", id);
            statement.set("room_id", room.value());
            Optional<String> url = statement.one(row -> row.getString(1));
            if (url.isPresent()) {
              new AuditLog(connection, by, now)
                  .add(Action.LISTENER_REMOVED, room.toString(), url.get());
            }
            return url.isPresent();
          }
        });
  }

  @Override
  public Confirmed confirm(long id, RoomId room, UserId owner, Actor by, Instant now) {
    return database.transact(
        "confirm an outgoing webhook",
        connection -> {
          if (!lockAdmin(connection, room, owner)) {
            return Confirmed.NOT_ADMIN;
          }
          try (Query statement = CONFIRM.on(connection)) {
            statement.set("listener_id", id);
            statement.set("room_id", room.value());
            statement.set("user_id", owner.value());
            statement.set("now", now);
            Optional<String> url = statement.one(row -> row.getString(1));
            if (url.isEmpty()) {
              return Confirmed.NOT_FOUND;
            }
            new AuditLog(connection, by, now)
                .add(Action.LISTENER_CONFIRMED, room.toString(), url.get());
            return Confirmed.DONE;
          }
        });
  }

  @Override
  public Optional<Task> take(Instant now, Instant until, Excluded excluded) {
    return database.transact(
        "take a listener",
        connection -> {
          try (Query statement = TAKE.on(connection)) {
            statement.set("now", now);
            statement.set("until", until);
            statement.setLongs("owners", excluded.owners(), UserId::value);
            statement.setLongs("room_owners", excluded.rooms(), pair -> pair.owner().value());
            statement.setLongs("rooms", excluded.rooms(), pair -> pair.room().value());
            return statement.one(
                row ->
                    new Task(
                        row.getLong(1),
                        new RoomId(row.getLong(2)),
                        new UserId(row.getLong(3)),
                        row.getString(4),
                        row.getString(5),
                        new RoomHead(row.getLong(6), row.getLong(7)),
                        row.getInt(8),
                        Rows.instant(row, 9),
                        until));
          }
        });
  }

  @Override
  public boolean holds(Task task) {
    return !select(
            "check the lease of an outgoing webhook",
            HOLDS,
            statement -> setLease(statement, task),
            _ -> true)
        .isEmpty();
  }

  private static void setLease(Query statement, Task task) throws SQLException {
    statement.set("listener_id", task.id());
    statement.set("lease", task.lease());
  }

  @Override
  public Optional<Instant> changedAt(RoomId room, long seq) {
    return select(
            "find when a message changed",
            CHANGE_TIME,
            statement -> {
              statement.set("room_id", room.value());
              statement.set("seq", seq);
            },
            row -> Rows.instant(row, 1))
        .stream()
        .findFirst();
  }

  private <T> List<T> select(
      String what, Sql sql, PostgresDatabase.Values values, Query.Reader<T> reader) {
    return database.autocommit(
        what,
        connection -> {
          try (Query statement = sql.on(connection)) {
            values.set(statement);
            return statement.all(reader);
          }
        });
  }

  @Override
  public void advance(long id, RoomHead done) {
    database.write(
        "note what a listener heard",
        ADVANCE,
        statement -> {
          statement.set("listener_id", id);
          statement.set("seq", done.seq());
          statement.set("rev", done.rev());
        });
  }

  @Override
  public void release(Task task, Instant due) {
    database.write(
        "release a listener",
        RELEASE,
        statement -> {
          setLease(statement, task);
          statement.set("due_at", due);
        });
  }

  @Override
  public void disable(Task task, String error) {
    database.write(
        "disable an outgoing webhook",
        DISABLE,
        statement -> {
          setLease(statement, task);
          statement.set("error", error);
        });
  }

  @Override
  public void noteFailure(long id, String error) {
    database.write(
        "record a failed delivery",
        NOTE_FAILURE,
        statement -> {
          statement.set("listener_id", id);
          statement.set("error", error);
        });
  }

  @Override
  public void giveUp(long id, Untold untold, Instant forgotten) {
    database.write(
        "give up what a listener does not hear",
        GIVE_UP,
        statement -> {
          statement.set("listener_id", id);
          statement.set("seq", untold.seq());
          statement.set("rev", untold.rev());
          statement.set("now", untold.givenUpAt());
          statement.set("error", untold.error());
          statement.set("forgotten", forgotten);
        });
  }

  @Override
  public List<Untold> untold(long id, RoomId room) {
    return select(
        "list skipped events",
        UNTOLD,
        statement -> {
          statement.set("listener_id", id);
          statement.set("room_id", room.value());
          statement.set("limit", MOST_SHOWN);
        },
        PostgresListenerStore::untold);
  }

  @Override
  public List<Untold> again(long id, int limit) {
    return select(
        "list events to redeliver",
        AGAIN,
        statement -> {
          statement.set("listener_id", id);
          statement.set("limit", limit);
        },
        PostgresListenerStore::untold);
  }

  private static Untold untold(ResultSet row) throws SQLException {
    return new Untold(
        row.getLong(1), row.getLong(2), Rows.instant(row, 3), row.getString(4), row.getBoolean(5));
  }

  @Override
  public boolean tellAgain(long id, RoomId room) {
    return database.write(
            "have a listener hear it again",
            TELL_AGAIN,
            statement -> {
              statement.set("listener_id", id);
              statement.set("room_id", room.value());
            })
        > 0;
  }

  @Override
  public void forget(long id, Untold told) {
    database.write(
        "forget what a listener heard after all",
        FORGET,
        statement -> {
          statement.set("listener_id", id);
          statement.set("seq", told.seq());
          statement.set("rev", told.rev());
        });
  }
}
