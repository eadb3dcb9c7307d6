package io.kodama.core.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.UnknownCursorException;
import io.kodama.platform.runtime.Json;
import java.io.UncheckedIOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The audit log. The other stores audit a change in the transaction that makes it. Only events that
 * change nothing are added here.
 */
public record AuditStore(ChatDatabase database) {

  public static final Sql ERASE_USER = Sql.of("erase_user");
  public static final Sql DELETE_EXPIRED = Sql.of("delete_expired_entries");

  private static final Sql LIST_AUDIT_ENTRIES = Sql.of("list_audit_entries");
  private static final Sql TAKE_QUEUED = Sql.of("take_queued_entries");
  private static final Sql DISCARD_QUEUED = Sql.of("discard_queued_entries");
  private static final int QUEUE_BATCH = 200;

  /** Time bounds that include all entries. */
  private static final Instant MIN_TIME = Instant.EPOCH;

  private static final Instant MAX_TIME = Instant.parse("9999-01-01T00:00:00Z");

  /** Adds an entry for the caller of the current {@link AuditScope}. */
  public void add(AuditEvent event, Instant now) {
    add(AuditScope.currentActor(), event, now);
  }

  public void add(Actor actor, AuditEvent event, Instant now) {
    database.autocommit(
        "add to the audit log",
        connection -> {
          new AuditLogWriter(connection, actor, now).add(event);
          return true;
        });
  }

  /**
   * Lists entries, newest first.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  public Slice<Entry> list(Filter filter, @Nullable String cursor, int limit) {
    return ReadBudget.fit(limit, size -> read(filter, cursor, size));
  }

  private Slice<Entry> read(Filter filter, @Nullable String cursor, int limit) {
    long before = KeysetPagination.upperBound(cursor);
    return KeysetPagination.slice(
        database.read(
            "read the audit log",
            connection -> {
              UserId user = filter.person();
              RoomId room = filter.room();
              Instant since = filter.since();
              Instant until = filter.until();
              return LIST_AUDIT_ENTRIES
                  .on(connection)
                  .set("before", before)
                  .set("since", since == null ? MIN_TIME : since)
                  .set("until", until == null ? MAX_TIME : until)
                  .set("has_range", since != null || until != null)
                  .set("subject", Objects.toString(user == null ? room : user, null))
                  .set("by_room", user == null && room != null)
                  .set("action", filter.action())
                  .setTexts("excluded", filter.excluded(), action -> action)
                  .setOrNull("room_id", room == null ? null : room.value())
                  .setOrNull("person", user == null ? null : user.value())
                  .set("limit", limit + 1)
                  .all(AuditStore::readEntry);
            }),
        limit,
        Entry::number);
  }

  /**
   * Passes a batch of queued entries to a consumer, and returns whether there were any. Concurrent
   * callers get different entries. If the consumer or the commit fails, the batch stays queued.
   */
  public boolean consumeQueued(Consumer<Entry> consumer) {
    return ReadBudget.fit(
        QUEUE_BATCH,
        limit ->
            database.transact(
                "take queued audit entries",
                connection -> {
                  List<Entry> entries =
                      TAKE_QUEUED.on(connection).set("limit", limit).all(AuditStore::readEntry);
                  entries.forEach(consumer);
                  return !entries.isEmpty();
                }));
  }

  /** Removes entries from the queue. They remain in the audit log. */
  public void discardQueuedBefore(Instant time) {
    database.query(DISCARD_QUEUED).set("time", time).update();
  }

  private static Entry readEntry(ResultSet row) throws SQLException {
    Long user = SqlValues.longOrNull(row, "user_id");
    Long issuer = SqlValues.longOrNull(row, "issuer_id");
    return new Entry(
        row.getLong("number"),
        SqlValues.instant(row, "at"),
        new Actor(
            user == null ? null : new UserId(user),
            row.getString("application"),
            row.getString("address")),
        row.getString("action"),
        row.getString("target"),
        row.getString("detail"),
        row.getString("operation"),
        issuer == null ? null : new UserId(issuer),
        readList(row.getString("rooms"), RoomName[].class),
        readList(row.getString("changes"), AuditEvent.FieldChange[].class),
        row.getInt("repeats"),
        SqlValues.instantOrNull(row, "last_repeated_at"));
  }

  private static <T> List<T> readList(@Nullable String json, Class<T[]> type) {
    try {
      return json == null ? List.of() : List.of(Json.JSON.readValue(json, type));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Selects audit log entries.
   *
   * @param person the user who is the actor or the target; null for all
   * @param action the action's name in the API; null for all
   * @param excluded the names of actions to leave out
   * @param since the inclusive lower bound; null for none
   * @param until the exclusive upper bound; null for none
   */
  public record Filter(
      @Nullable UserId person,
      @Nullable RoomId room,
      @Nullable String action,
      List<String> excluded,
      @Nullable Instant since,
      @Nullable Instant until) {}

  /**
   * An audit log entry.
   *
   * @param action the action's name in the API
   * @param target an ID or a name; empty for the server itself
   * @param detail human-readable text
   * @param issuerId the administrator who issued the actor's token
   * @param repeats the number of similar later actions that have no entry of their own
   */
  public record Entry(
      long number,
      Instant timestamp,
      Actor actor,
      String action,
      String target,
      @Nullable String detail,
      @Nullable String operation,
      @Nullable UserId issuerId,
      List<RoomName> rooms,
      List<AuditEvent.FieldChange> changes,
      int repeats,
      @Nullable Instant lastRepeatedAt) {}

  /** A room with its current name or, once deleted, its last one. Null if it has none. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record RoomName(String roomId, @Nullable String name) {}
}
