package io.kodama.feature.compliance;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.ChangeStore.Wanted;
import io.kodama.core.store.postgres.ChangeBatch;
import io.kodama.core.store.postgres.Part;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.Remote;
import io.kodama.core.store.postgres.RemoteArrivals;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The PostgreSQL implementation of {@link RetentionStore}. */
public final class PostgresRetentionStore implements RetentionStore {

  private static final Sql RULE = Sql.of("retention", "rule_of_room");
  private static final Sql SET_RULE = Sql.of("retention", "set_rule");
  private static final Sql DELETE_RULE = Sql.of("retention", "delete_rule");
  private static final Sql OVERDUE = Sql.of("retention", "overdue_rooms");
  private static final Sql TAKE_TURN = Sql.of("retention", "take_turn");
  private static final Sql OLDEST = Sql.of("retention", "oldest_messages");
  private static final Sql EXPIRY = Sql.of("remote", "expiry_of_room");
  private static final Sql NOTE_OLDEST = Sql.of("remote", "note_oldest");
  private static final Sql PASS = Sql.of("retention", "pass_messages");

  /** Small enough that writers in the room wait a few hundredths of a second at most. */
  private static final int MESSAGES_AT_ONCE = 200;

  private final PostgresDatabase database;

  public PostgresRetentionStore(PostgresDatabase database) {
    this.database = database;
  }

  @Override
  public OptionalInt ruleOf(RoomId room) {
    return database.autocommit(
        "read how long room " + room + " keeps its messages",
        connection -> ruleOf(connection, room));
  }

  private static OptionalInt ruleOf(Connection connection, RoomId room) throws SQLException {
    try (Query statement = RULE.on(connection)) {
      statement.set("room_id", room.value());
      return statement.one(row -> OptionalInt.of(row.getInt(1))).orElse(OptionalInt.empty());
    }
  }

  @Override
  public void setRule(RoomId room, OptionalInt days, Actor by, Instant now) {
    database.transact(
        "set how long room " + room + " keeps its messages",
        connection -> {
          if (ruleOf(connection, room).equals(days)) {
            return false;
          }
          try (Query statement = (days.isPresent() ? SET_RULE : DELETE_RULE).on(connection)) {
            statement.set("room_id", room.value());
            if (days.isPresent()) {
              statement.set("days", days.getAsInt());
            }
            statement.update();
          }
          String detail = days.isPresent() ? "days: " + days.getAsInt() : "as the server's";
          new AuditLog(connection, by, now).add(Action.RETENTION_CHANGED, room.toString(), detail);
          return true;
        });
  }

  @Override
  public List<Overdue> overdue(int serverDays, Instant now, int limit) {
    return database.autocommit(
        "look for messages that should be gone",
        connection -> {
          try (Query statement = OVERDUE.on(connection)) {
            statement.set("days", serverDays);
            statement.set("now", now);
            statement.set("limit", limit);
            return statement.all(
                row -> new Overdue(new RoomId(row.getLong(1)), SqlValues.instant(row, 2)));
          }
        });
  }

  /** One of the oldest unprocessed messages of a room. */
  private record Oldest(long seq, UserId userId, boolean deleted, boolean over) {}

  @Override
  public Step expire(RoomId room, int serverDays, Instant now) {
    return database.transact(
        "delete expired messages of room " + room,
        connection -> {
          try (Query statement = TAKE_TURN.on(connection)) {
            if (!statement.one(row -> row.getBoolean(1)).orElse(false)) {
              return Step.TAKEN;
            }
          }
          Remote remote = database.remoteInTransaction();
          List<Oldest> oldest =
              remote == null
                  ? oldest(connection, room, serverDays, now)
                  : oldest(remote, connection, room, serverDays, now);
          List<Oldest> over = oldest.stream().takeWhile(Oldest::over).toList();
          if (over.isEmpty()) {
            return Step.DONE;
          }
          pass(connection, room, over.getLast().seq());
          new ChangeBatch(connection, remote)
              .apply(
                  over.stream()
                      .filter(message -> !message.deleted())
                      .map(message -> deletion(room, message, now))
                      .toList());
          return over.size() == MESSAGES_AT_ONCE ? Step.MORE : Step.DONE;
        });
  }

  /** Returns a request that deletes the message on behalf of its author. */
  private static Wanted deletion(RoomId room, Oldest message, Instant now) {
    return new Wanted(
        room, message.seq(), message.userId(), new Change.Delete(), false, Instant.EPOCH, now);
  }

  private static List<Oldest> oldest(
      Connection connection, RoomId room, int serverDays, Instant now) throws SQLException {
    try (Query statement = OLDEST.on(connection)) {
      statement.set("room_id", room.value());
      statement.set("days", serverDays);
      statement.set("now", now);
      statement.set("limit", MESSAGES_AT_ONCE);
      return statement.all(
          row ->
              new Oldest(
                  row.getLong(1),
                  new UserId(row.getLong(2)),
                  row.getBoolean(3),
                  row.getBoolean(4)));
    }
  }

  /**
   * Reads the oldest messages if there is an external store. Records the timestamp of the first
   * retained message in the room's row, so that later expiry checks need not query the external
   * store.
   */
  private static List<Oldest> oldest(
      Remote remote, Connection connection, RoomId room, int serverDays, Instant now)
      throws SQLException {
    RemoteArrivals.lock(connection, List.of(room));
    Optional<Expiry> found;
    try (Query statement = EXPIRY.on(connection)) {
      statement.set("room_id", room.value());
      statement.set("days", serverDays);
      found = statement.one(row -> new Expiry(row.getLong(1), row.getInt(2)));
    }
    if (found.isEmpty()) {
      return List.of();
    }
    Expiry expiry = found.get();
    Part.Asked part =
        Part.Asked.first(room, expiry.expiredSeq(), Long.MAX_VALUE, MESSAGES_AT_ONCE + 1);
    List<Message> messages = remote.rows().read(connection, List.of(part)).getFirst().messages();
    List<Oldest> oldest =
        messages.stream()
            .limit(MESSAGES_AT_ONCE)
            .map(
                message ->
                    new Oldest(
                        message.seq(),
                        message.userId(),
                        message.isDeleted(),
                        expiry.isOver(message, now)))
            .toList();
    long over = oldest.stream().takeWhile(Oldest::over).count();
    try (Query statement = NOTE_OLDEST.on(connection)) {
      statement.set("room_id", room.value());
      statement.set(
          "oldest_at", over == messages.size() ? null : messages.get((int) over).timestamp());
      statement.update();
    }
    return oldest;
  }

  /**
   * A room's expiry state.
   *
   * @param days 0 to keep the remaining messages forever
   */
  private record Expiry(long expiredSeq, int days) {

    boolean isOver(Message message, Instant now) {
      return days > 0 && message.timestamp().isBefore(now.minus(Duration.ofDays(days)));
    }
  }

  private static void pass(Connection connection, RoomId room, long seq) throws SQLException {
    try (Query statement = PASS.on(connection)) {
      statement.set("room_id", room.value());
      statement.set("seq", seq);
      statement.update();
    }
  }
}
