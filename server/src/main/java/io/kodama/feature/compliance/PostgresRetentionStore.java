package io.kodama.feature.compliance;

import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessageRange;
import io.kodama.core.store.postgres.ChangeBatch;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.RemoteMessageLoader;
import io.kodama.core.store.postgres.RemoteTier;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.ReadBudget;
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
public record PostgresRetentionStore(ChatDatabase database) implements RetentionStore {

  private static final Sql FIND_RETENTION_DAYS = Sql.of("find_retention_days");
  private static final Sql UPSERT_RETENTION_DAYS = Sql.of("upsert_retention_days");
  private static final Sql DELETE_RETENTION_DAYS = Sql.of("delete_retention_days");
  private static final Sql LIST_OVERDUE_ROOMS = Sql.of("list_overdue_rooms");
  private static final Sql TRY_RETENTION_LOCK = Sql.of("try_retention_lock");
  private static final Sql LIST_OLDEST_MESSAGES = Sql.of("list_oldest_messages");
  private static final Sql FIND_ROOM_EXPIRY = Sql.of("find_room_expiry");
  private static final Sql UPDATE_OLDEST_AT = Sql.of("update_oldest_at");
  private static final Sql ADVANCE_EXPIRED_SEQ = Sql.of("advance_expired_seq");

  /** Small enough that writers in the room wait a few hundredths of a second at most. */
  private static final int BATCH_SIZE = 200;

  @Override
  public OptionalInt findRetentionDays(RoomId room) {
    return database.autocommit(
        "read the retention period of room " + room,
        connection -> findRetentionDays(connection, room));
  }

  private static OptionalInt findRetentionDays(Connection connection, RoomId room)
      throws SQLException {
    return FIND_RETENTION_DAYS
        .on(connection)
        .set("room_id", room)
        .one(row -> OptionalInt.of(row.getInt(1)))
        .orElse(OptionalInt.empty());
  }

  @Override
  public void setRetentionDays(RoomId room, OptionalInt days, Actor by, Instant now) {
    database.transact(
        "set the retention period of room " + room,
        connection -> {
          if (findRetentionDays(connection, room).equals(days)) {
            return false;
          }
          Query statement =
              (days.isPresent() ? UPSERT_RETENTION_DAYS : DELETE_RETENTION_DAYS)
                  .on(connection)
                  .set("room_id", room);
          if (days.isPresent()) {
            statement.set("days", days.getAsInt());
          }
          statement.update();
          String detail = days.isPresent() ? "days: " + days.getAsInt() : "as the server's";
          new AuditLogWriter(connection, by, now)
              .add(Action.RETENTION_CHANGED, room.toString(), detail);
          return true;
        });
  }

  @Override
  public List<OverdueRoom> listOverdue(int serverDays, Instant now, int limit) {
    return database
        .query(LIST_OVERDUE_ROOMS)
        .set("days", serverDays)
        .set("now", now)
        .set("limit", limit)
        .all(row -> new OverdueRoom(new RoomId(row.getLong(1)), SqlValues.instant(row, 2)));
  }

  /** One of the oldest unprocessed messages of a room. */
  private record ExpiryCandidate(long seq, UserId userId, boolean deleted, boolean expired) {}

  @Override
  public ExpiryResult expire(RoomId room, int serverDays, Instant now) {
    return ReadBudget.fit(BATCH_SIZE, size -> expire(room, serverDays, now, size));
  }

  private ExpiryResult expire(RoomId room, int serverDays, Instant now, int size) {
    return database.transact(
        "delete expired messages of room " + room,
        connection -> {
          if (!TRY_RETENTION_LOCK.on(connection).one(row -> row.getBoolean(1)).orElse(false)) {
            return ExpiryResult.TAKEN;
          }
          RemoteTier remote = database.remoteInTransaction();
          List<ExpiryCandidate> oldest =
              remote == null
                  ? readOldest(connection, room, serverDays, now, size)
                  : readOldest(remote, connection, room, serverDays, now, size);
          List<ExpiryCandidate> expired =
              oldest.stream().takeWhile(ExpiryCandidate::expired).toList();
          if (expired.isEmpty()) {
            return ExpiryResult.DONE;
          }
          advanceExpiredSeq(connection, room, expired.getLast().seq());
          new ChangeBatch(connection, remote)
              .apply(
                  expired.stream()
                      .filter(message -> !message.deleted())
                      .map(message -> deletion(room, message, now))
                      .toList());
          return expired.size() == size ? ExpiryResult.MORE : ExpiryResult.DONE;
        });
  }

  /** Returns a request that deletes the message on behalf of its author. */
  private static ChangeRequest deletion(RoomId room, ExpiryCandidate message, Instant now) {
    return new ChangeRequest(
        room, message.seq(), message.userId(), new Change.Delete(), false, Instant.EPOCH, now);
  }

  private static List<ExpiryCandidate> readOldest(
      Connection connection, RoomId room, int serverDays, Instant now, int size)
      throws SQLException {
    return LIST_OLDEST_MESSAGES
        .on(connection)
        .set("room_id", room)
        .set("days", serverDays)
        .set("now", now)
        .set("limit", size)
        .all(
            row ->
                new ExpiryCandidate(
                    row.getLong(1),
                    new UserId(row.getLong(2)),
                    row.getBoolean(3),
                    row.getBoolean(4)));
  }

  /**
   * Reads the oldest messages if there is an external store. Records the timestamp of the first
   * retained message in the room's row, so that later expiry checks need not query the external
   * store.
   */
  private static List<ExpiryCandidate> readOldest(
      RemoteTier remote, Connection connection, RoomId room, int serverDays, Instant now, int size)
      throws SQLException {
    RemoteMessageLoader.lockRooms(connection, List.of(room));
    Optional<Expiry> found =
        FIND_ROOM_EXPIRY
            .on(connection)
            .set("room_id", room)
            .set("days", serverDays)
            .one(row -> new Expiry(row.getLong(1), row.getInt(2)));
    if (found.isEmpty()) {
      return List.of();
    }
    Expiry expiry = found.get();
    MessageRange.Request request =
        MessageRange.Request.first(room, expiry.expiredSeq(), Long.MAX_VALUE, size + 1);
    List<Message> messages =
        remote
            .reader(MessageFields.METADATA)
            .read(connection, List.of(request))
            .getFirst()
            .messages();
    List<ExpiryCandidate> oldest =
        messages.stream()
            .limit(size)
            .map(
                message ->
                    new ExpiryCandidate(
                        message.seq(),
                        message.userId(),
                        message.isDeleted(),
                        expiry.isExpired(message, now)))
            .toList();
    long expired = oldest.stream().takeWhile(ExpiryCandidate::expired).count();
    UPDATE_OLDEST_AT
        .on(connection)
        .set("room_id", room)
        .set(
            "oldest_at",
            expired == messages.size() ? null : messages.get((int) expired).timestamp())
        .update();
    return oldest;
  }

  /**
   * A room's expiry state.
   *
   * @param days 0 to keep the remaining messages forever
   */
  private record Expiry(long expiredSeq, int days) {

    boolean isExpired(Message message, Instant now) {
      return days > 0 && message.timestamp().isBefore(now.minus(Duration.ofDays(days)));
    }
  }

  private static void advanceExpiredSeq(Connection connection, RoomId room, long seq)
      throws SQLException {
    ADVANCE_EXPIRED_SEQ.on(connection).set("room_id", room).set("seq", seq).update();
  }
}
