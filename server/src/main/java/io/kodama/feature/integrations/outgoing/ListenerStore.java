package io.kodama.feature.integrations.outgoing;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Outgoing webhooks and their delivery checkpoints.
 *
 * <p>A webhook is paused in the transaction in which its owner leaves the room, is removed, stops
 * being a room admin, or is deactivated or deleted. Only {@link #confirm} resumes it. Thread-safe;
 * calls block.
 */
public final class ListenerStore {

  /** The maximum number of webhooks per room. */
  public static final int MOST = 20;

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

  public ListenerStore(PostgresDatabase database) {
    this.database = database;
  }

  /** Stores a webhook. It receives all subsequent events. */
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

  public List<Listener> list(RoomId room) {
    return select(
        "list outgoing webhooks",
        LIST,
        statement -> statement.set("room_id", room.value()),
        ListenerStore::listener);
  }

  private static Listener listener(ResultSet row) throws SQLException {
    String paused = row.getString(8);
    return new Listener(
        row.getLong(1),
        new RoomId(row.getLong(2)),
        row.getString(3),
        new UserId(row.getLong(4)),
        SqlValues.instant(row, 5),
        row.getString(6),
        row.getLong(7),
        paused == null ? null : Pause.valueOf(paused.toUpperCase(Locale.ROOT)));
  }

  /** Deletes a webhook; returns false when the room has none with this id. */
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

  /** Makes a room admin the owner of a webhook, and resumes it where it paused. */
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

  /** Leases the active webhook with pending events that has been due for longest. */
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
                        SqlValues.instant(row, 9),
                        until));
          }
        });
  }

  /** Whether the lease still holds: the webhook was not paused, deleted or leased again. */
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

  /** Returns when a message last changed; empty when that is not stored. */
  public Optional<Instant> changedAt(RoomId room, long seq) {
    return select(
            "find when a message changed",
            CHANGE_TIME,
            statement -> {
              statement.set("room_id", room.value());
              statement.set("seq", seq);
            },
            row -> SqlValues.instant(row, 1))
        .stream()
        .findFirst();
  }

  private <T> List<T> select(String what, Sql sql, Database.Values values, Query.Reader<T> reader) {
    return database.autocommit(
        what,
        connection -> {
          try (Query statement = sql.on(connection)) {
            values.set(statement);
            return statement.all(reader);
          }
        });
  }

  /** Records the position up to which all events were delivered or skipped. */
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

  /** Ends the lease, if it still holds. The webhook is due again at the given time. */
  public void release(Task task, Instant due) {
    database.write(
        "release a listener",
        RELEASE,
        statement -> {
          setLease(statement, task);
          statement.set("due_at", due);
        });
  }

  /** Pauses the webhook as {@link Pause#GONE}, if the lease still holds. */
  public void disable(Task task, String error) {
    database.write(
        "disable an outgoing webhook",
        DISABLE,
        statement -> {
          setLease(statement, task);
          statement.set("error", error);
        });
  }

  /** Records a failed attempt to deliver the next event. */
  public void noteFailure(long id, String error) {
    database.write(
        "record a failed delivery",
        NOTE_FAILURE,
        statement -> {
          statement.set("listener_id", id);
          statement.set("error", error);
        });
  }

  /**
   * Records a skipped event.
   *
   * @param forgotten records older than this are deleted
   */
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

  /** Returns the skipped events. */
  public List<Untold> untold(long id, RoomId room) {
    return select(
        "list skipped events",
        UNTOLD,
        statement -> {
          statement.set("listener_id", id);
          statement.set("room_id", room.value());
          statement.set("limit", MOST_SHOWN);
        },
        ListenerStore::untold);
  }

  /** Returns the first skipped events that are marked for redelivery. */
  public List<Untold> again(long id, int limit) {
    return select(
        "list events to redeliver",
        AGAIN,
        statement -> {
          statement.set("listener_id", id);
          statement.set("limit", limit);
        },
        ListenerStore::untold);
  }

  private static Untold untold(ResultSet row) throws SQLException {
    return new Untold(
        row.getLong(1),
        row.getLong(2),
        SqlValues.instant(row, 3),
        row.getString(4),
        row.getBoolean(5));
  }

  /** Marks all skipped events for redelivery; returns false when there are none. */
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

  /** Deletes the record of a skipped event. */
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

  /** The result of {@link #add}. */
  public enum Added {
    DONE,
    /** The room already has {@link #MOST} webhooks. */
    TOO_MANY,
    /** The owner is not an active admin of the room. */
    NOT_ADMIN
  }

  /** The result of {@link #confirm}. */
  public enum Confirmed {
    DONE,
    NOT_FOUND,
    /** The new owner is not an active admin of the room. */
    NOT_ADMIN
  }

  /** Why a webhook is paused. */
  public enum Pause {
    OWNER_LOST_ACCESS,
    /** The receiver responded with 410. */
    GONE
  }

  /**
   * An outgoing webhook.
   *
   * @param madeBy the owner: the user who created it or last confirmed it
   * @param error the error of the last attempt; null on success
   * @param untold the number of skipped events
   * @param paused null while it is active
   */
  public record Listener(
      long id,
      RoomId roomId,
      String url,
      UserId madeBy,
      Instant createdAt,
      @Nullable String error,
      long untold,
      @Nullable Pause paused) {}

  /**
   * The webhooks that {@link #take} skips: all webhooks of some owners, and those of other owners
   * in some rooms.
   */
  public record Excluded(Collection<UserId> owners, Collection<OwnerInRoom> rooms) {}

  /** The webhooks of one owner in one room. */
  public record OwnerInRoom(UserId owner, RoomId room) {}

  /**
   * A leased webhook.
   *
   * @param attempts the failed attempts at the next event
   * @param activeSince when its last pause ended; the epoch when it was never paused
   * @param lease when the lease expires; identifies the lease
   */
  public record Task(
      long id,
      RoomId roomId,
      UserId owner,
      String url,
      String secret,
      RoomHead done,
      int attempts,
      Instant activeSince,
      Instant lease) {}

  /**
   * A skipped event.
   *
   * @param rev the revision of a change; 0 for a new message
   * @param again whether it is marked for redelivery
   */
  public record Untold(long seq, long rev, Instant givenUpAt, String error, boolean again) {}
}
