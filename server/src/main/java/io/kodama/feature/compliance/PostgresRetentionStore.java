package io.kodama.feature.compliance;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.Range;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The PostgreSQL implementation of {@link RetentionStore}. A room's {@code expired_seq} also passes
 * a recently edited note, so that later messages expire on time. The note then remains outside the
 * history until its last edit expires.
 */
public record PostgresRetentionStore(ChatDatabase database) implements RetentionStore {

  private static final Sql FIND_RETENTION_DAYS = Sql.of("find_retention_days");
  private static final Sql UPSERT_RETENTION_DAYS = Sql.of("upsert_retention_days");
  private static final Sql DELETE_RETENTION_DAYS = Sql.of("delete_retention_days");
  private static final Sql LIST_OVERDUE_ROOMS = Sql.of("list_overdue_rooms");
  private static final Sql TRY_RETENTION_LOCK = Sql.of("try_retention_lock");
  private static final Sql LOCK_ROOM_EXPIRY = Sql.of("lock_room_expiry");
  private static final Sql LIST_NOTE_EDITS = Sql.of("list_note_edits");
  private static final Sql DELETE_SAVED_NOTES = Sql.of("delete_saved_notes");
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
          OptionalInt before = findRetentionDays(connection, room);
          if (before.equals(days)) {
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
              .add(
                  Action.RETENTION_CHANGED
                      .on(room)
                      .in(room)
                      .withDetail(detail)
                      .changed("retention_days", before, days));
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
          Optional<Expiry> expiry =
              LOCK_ROOM_EXPIRY
                  .on(connection)
                  .set("room_id", room)
                  .set("days", serverDays)
                  .one(row -> new Expiry(row.getLong(1), row.getInt(2)));
          return expiry.isEmpty()
              ? ExpiryResult.DONE
              : expire(connection, room, expiry.get(), now, size);
        });
  }

  private ExpiryResult expire(
      Connection connection, RoomId room, Expiry expiry, Instant now, int size)
      throws SQLException {
    long after = expiry.expiredSeq();
    List<Message> oldest = read(connection, new Range(room, after, after + size + 1));
    List<Message> expired =
        oldest.stream()
            .limit(size)
            .takeWhile(message -> expiry.isExpired(message.timestamp(), now))
            .toList();
    int count = expired.size();
    Set<Long> kept = new HashSet<>();
    List<Message> deleted = new ArrayList<>();
    for (NoteEdit note : listNoteEdits(connection, room, after + count)) {
      if (!expiry.isExpired(note.editedAt(), now)) {
        kept.add(note.seq());
      } else if (note.seq() <= after && deleted.size() < size) {
        deleted.addAll(read(connection, new Range(room, note.seq() - 1, note.seq())));
      }
    }
    boolean hasMore = count == size || deleted.size() == size;
    if (!deleted.isEmpty()) {
      DELETE_SAVED_NOTES
          .on(connection)
          .set("room_id", room)
          .setLongs("seqs", deleted, Message::seq)
          .update();
    }
    boolean advanced =
        ADVANCE_EXPIRED_SEQ
            .on(connection)
            .set("room_id", room)
            .set("seq", after + count)
            .setLongs("kept", kept, seq -> seq)
            .set("oldest_at", count < oldest.size() ? oldest.get(count).timestamp() : null)
            .updateAny();
    if (advanced) {
      new StoreEvent.MessagesExpired(room, after + count).publish(connection);
    }
    expired.stream().filter(message -> !kept.contains(message.seq())).forEach(deleted::add);
    database.messages().delete(connection, deleted, now);
    return hasMore ? ExpiryResult.MORE : ExpiryResult.DONE;
  }

  private List<Message> read(Connection connection, Range range) throws SQLException {
    return database.messages().read(connection, range, MessageFields.METADATA);
  }

  private static List<NoteEdit> listNoteEdits(Connection connection, RoomId room, long upTo)
      throws SQLException {
    return LIST_NOTE_EDITS
        .on(connection)
        .set("room_id", room)
        .set("seq", upTo)
        .all(row -> new NoteEdit(row.getLong(1), SqlValues.instant(row, 2)));
  }

  private record NoteEdit(long seq, Instant editedAt) {}

  /**
   * A room's expiry state.
   *
   * @param days 0 to keep the remaining messages forever
   */
  private record Expiry(long expiredSeq, int days) {

    boolean isExpired(Instant writtenAt, Instant now) {
      return days > 0 && writtenAt.isBefore(now.minus(Duration.ofDays(days)));
    }
  }
}
