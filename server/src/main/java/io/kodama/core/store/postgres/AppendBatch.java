package io.kodama.core.store.postgres;

import io.kodama.core.presence.OnlineFilter;
import io.kodama.core.store.AppendOutcome;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Stores a batch of drafts as messages in one transaction. Single use, on one connection.
 *
 * <p>Takes one round trip to the database, a second if a message has more than text ({@link
 * MessageDetailBatch}), and another if there are duplicates. The statements of a round trip are
 * sent together, and each takes its own snapshot. The first statement locks all rooms in ID order.
 * Later statements therefore see everything that earlier lock holders committed: a read finds all
 * duplicates, and no other transaction can change {@code last_seq} before the commit.
 */
final class AppendBatch {

  private static final Sql SET_SHORT_LOCK_TIMEOUT =
      Sql.of(RemoteAppendBatch.class, "set_short_lock_timeout");
  private static final Sql APPEND = Sql.of("append_messages");

  private static final Sql LOCK_ROOMS = Sql.of(RemoteAppendBatch.class, "lock_rooms");
  private static final Sql COMMIT = Sql.of(ChangeBatch.class, "commit");
  private static final Statements WITHOUT_LINKS = Statements.around(APPEND);
  private static final Statements WITH_LINKS =
      Statements.around(Sql.combine(APPEND, LinkPreviewQueue.QUEUE_INSERTED));
  private static final Sql FIND_MESSAGES_AT = Sql.of(ChangeBatch.class, "find_messages_at");

  private final Connection connection;
  private final LongSupplier ids;
  private final OnlineFilter presence;
  private final boolean waitForLocks;
  private final Map<MessageKey, AppendOutcome> outcomesByKey = new HashMap<>();

  /**
   * Creates a batch.
   *
   * @param waitForLocks whether to wait for a room that another transaction has locked
   */
  AppendBatch(
      Connection connection, LongSupplier ids, OnlineFilter presence, boolean waitForLocks) {
    this.connection = connection;
    this.ids = ids;
    this.presence = presence;
    this.waitForLocks = waitForLocks;
  }

  /** Returns one outcome per draft, in order. */
  List<AppendOutcome> append(List<Draft> drafts) throws SQLException {
    store(distinct(drafts));
    return toOutcomes(drafts, outcomesByKey);
  }

  /** Returns the first draft for each message key. */
  static List<Draft> distinct(List<Draft> drafts) {
    Map<MessageKey, Draft> distinct = new LinkedHashMap<>();
    drafts.forEach(draft -> distinct.putIfAbsent(MessageKey.of(draft), draft));
    return List.copyOf(distinct.values());
  }

  /**
   * Returns one outcome per draft, in order.
   *
   * @param outcomesByKey the outcomes of the distinct drafts; has no entry if the sender was not a
   *     member
   */
  static List<AppendOutcome> toOutcomes(
      List<Draft> drafts, Map<MessageKey, AppendOutcome> outcomesByKey) {
    List<AppendOutcome> outcomes = new ArrayList<>(drafts.size());
    for (Draft draft : drafts) {
      MessageKey key = MessageKey.of(draft);
      AppendOutcome outcome = outcomesByKey.get(key);
      if (outcome instanceof AppendOutcome.Stored(Message message, _, _)) {
        outcomesByKey.put(key, new AppendOutcome.Duplicate(message));
      }
      outcomes.add(outcome == null ? new AppendOutcome.NotMember(draft) : outcome);
    }
    return outcomes;
  }

  /** A draft that was stored as a new message. */
  private record Inserted(Draft draft, Message message) {}

  /**
   * Stores distinct drafts and records their outcomes. Records none if the sender was not a member.
   */
  private void store(List<Draft> drafts) throws SQLException {
    MessageDetailBatch details = new MessageDetailBatch(drafts, presence);
    List<MessageId> newIds = drafts.stream().map(_ -> new MessageId(ids.getAsLong())).toList();
    List<Inserted> inserted = new ArrayList<>(drafts.size());
    List<MessageRowKey> duplicates = new ArrayList<>(0);
    boolean hasLinks = drafts.stream().anyMatch(LinkPreviewQueue::needsJob);
    Query statement =
        (hasLinks ? WITH_LINKS : WITHOUT_LINKS)
            .select(details.isEmpty(), waitForLocks)
            .on(connection);
    if (hasLinks) {
      statement.setFlags("need_previews", drafts, LinkPreviewQueue::needsJob);
    }
    bind(statement, drafts, newIds);
    if (!details.isEmpty()) {
      details.bind(statement);
    }
    statement.results(
        results -> {
          if (details.isEmpty()) {
            results.next(_ -> true); // the locked rooms
          } else {
            details.read(results);
          }
          results.next(
              row -> {
                int index = row.getInt(1) - 1;
                Draft draft = drafts.get(index);
                return row.getBoolean(3)
                    ? duplicates.add(new MessageRowKey(draft.roomId(), row.getLong(2)))
                    : inserted.add(
                        new Inserted(draft, toMessage(draft, newIds.get(index), row.getLong(2))));
              });
        });
    if (details.isEmpty()) {
      inserted.forEach(
          f -> outcomesByKey.put(MessageKey.of(f.draft()), new AppendOutcome.Stored(f.message())));
    } else {
      inserted.sort(Comparator.comparingLong(f -> f.message().seq()));
      for (Inserted one : inserted) {
        outcomesByKey.put(
            MessageKey.of(one.draft()),
            details.complete(connection, one.message(), one.draft(), ids));
      }
      details.write(connection);
    }
    for (Message message : duplicates.isEmpty() ? List.<Message>of() : readAt(duplicates)) {
      outcomesByKey.put(
          MessageKey.of(message),
          new AppendOutcome.Duplicate(message, details.threadFollowers(message)));
    }
  }

  /** The variants of the first round trip. The last two fail if a room stays locked. */
  private record Statements(
      Sql plain, Sql detailed, Sql plainUnlessLocked, Sql detailedUnlessLocked) {
    static Statements around(Sql append) {
      Sql plain = Sql.combine(LOCK_ROOMS, append, COMMIT);
      Sql detailed = Sql.combine(MessageDetailBatch.READ, append);
      return new Statements(
          plain,
          detailed,
          Sql.combine(SET_SHORT_LOCK_TIMEOUT, plain),
          Sql.combine(SET_SHORT_LOCK_TIMEOUT, detailed));
    }

    Sql select(boolean textsOnly, boolean waitForLocks) {
      if (textsOnly) {
        return waitForLocks ? plain : plainUnlessLocked;
      }
      return waitForLocks ? detailed : detailedUnlessLocked;
    }
  }

  private static void bind(Query statement, List<Draft> drafts, List<MessageId> newIds) {
    Set<RoomId> rooms = drafts.stream().map(Draft::roomId).collect(Collectors.toSet());
    statement.setLongs("locked_rooms", rooms, RoomId::value);
    statement.setLongs("room_ids", drafts, d -> d.roomId().value());
    statement.setLongs("user_ids", drafts, d -> d.userId().value());
    statement.setUuids("client_ids", drafts, Draft::clientId);
    statement.setTimes("accepted", drafts, AppendBatch::timestamp);
    statement.setLongs("message_ids", newIds, MessageId::value);
    statement.setTexts("types", drafts, Draft::messageType);
    statement.setTexts("contents", drafts, Draft::content);
  }

  static Message toMessage(Draft draft, MessageId id, long seq) {
    return new Message(
        draft.roomId(),
        seq,
        id,
        draft.userId(),
        draft.clientId(),
        draft.messageType(),
        draft.content(),
        timestamp(draft));
  }

  static Instant timestamp(Draft draft) {
    return draft.acceptedAt().truncatedTo(ChronoUnit.MILLIS);
  }

  private List<Message> readAt(List<MessageRowKey> positions) throws SQLException {
    return MessageRowKey.bind(FIND_MESSAGES_AT.on(connection), "room_ids", "seqs", positions)
        .all(Rows::messageWithDetails);
  }
}
