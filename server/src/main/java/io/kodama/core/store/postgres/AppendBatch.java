package io.kodama.core.store.postgres;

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
 * DetailBatch}), and another if there are duplicates. The statements of a round trip are sent
 * together, and each takes its own snapshot. The first statement locks all rooms in ID order. Later
 * statements therefore see everything that earlier lock holders committed: a read finds all
 * duplicates, and no other transaction can change {@code last_seq} before the commit.
 */
final class AppendBatch {

  private static final Sql WAIT_HARDLY = Sql.of("messages", "wait_hardly");
  private static final Sql APPEND = Sql.of("messages", "append_messages");

  private static final Sql TEXTS =
      Sql.together(Sql.of("messages", "lock_rooms"), APPEND, Sql.of("messages", "commit"));

  /** Fails entirely if a room stays locked beyond the short lock timeout. */
  private static final Sql TEXTS_UNLESS_HELD = Sql.together(WAIT_HARDLY, TEXTS);

  private static final Sql MORE = Sql.together(DetailBatch.QUESTIONS, APPEND);
  private static final Sql MORE_UNLESS_HELD = Sql.together(WAIT_HARDLY, MORE);

  private static final Sql AT = Sql.of("messages", "messages_at");

  private final Connection connection;
  private final LongSupplier ids;
  private final boolean waits;
  private final Map<MessageKey, AppendOutcome> decided = new HashMap<>();

  /**
   * Creates a batch.
   *
   * @param waits whether to wait for a room that another transaction has locked
   */
  AppendBatch(Connection connection, LongSupplier ids, boolean waits) {
    this.connection = connection;
    this.ids = ids;
    this.waits = waits;
  }

  /** Returns one outcome per draft, in order. */
  List<AppendOutcome> append(List<Draft> drafts) throws SQLException {
    decide(distinct(drafts));
    return outcomes(drafts, decided);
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
   * @param decided the outcomes of the distinct drafts; has no entry if the sender was not a member
   */
  static List<AppendOutcome> outcomes(List<Draft> drafts, Map<MessageKey, AppendOutcome> decided) {
    List<AppendOutcome> outcomes = new ArrayList<>(drafts.size());
    for (Draft draft : drafts) {
      MessageKey key = MessageKey.of(draft);
      AppendOutcome outcome = decided.get(key);
      if (outcome instanceof AppendOutcome.Stored(Message message, _)) {
        decided.put(key, new AppendOutcome.Duplicate(message));
      }
      outcomes.add(outcome == null ? new AppendOutcome.NotMember(draft) : outcome);
    }
    return outcomes;
  }

  /** A draft that was stored as a new message. */
  private record Fresh(Draft draft, Message message) {}

  /**
   * Stores distinct drafts and records their outcomes. Records none if the sender was not a member.
   */
  private void decide(List<Draft> drafts) throws SQLException {
    DetailBatch details = new DetailBatch(drafts);
    List<MessageId> newIds = drafts.stream().map(_ -> new MessageId(ids.getAsLong())).toList();
    List<Fresh> fresh = new ArrayList<>(drafts.size());
    List<Place> known = new ArrayList<>(0);
    try (Query statement = statements(details.isEmpty()).on(connection)) {
      set(statement, drafts, newIds);
      if (!details.isEmpty()) {
        details.ask(statement);
      }
      Query.Results results = statement.results();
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
                ? known.add(new Place(draft.roomId(), row.getLong(2)))
                : fresh.add(new Fresh(draft, message(draft, newIds.get(index), row.getLong(2))));
          });
    }
    if (details.isEmpty()) {
      fresh.forEach(
          f -> decided.put(MessageKey.of(f.draft()), new AppendOutcome.Stored(f.message())));
    } else {
      fresh.sort(Comparator.comparingLong(f -> f.message().seq()));
      fresh.forEach(
          f -> decided.put(MessageKey.of(f.draft()), details.complete(f.message(), f.draft())));
      details.write(connection);
    }
    for (Message message : known.isEmpty() ? List.<Message>of() : at(known)) {
      decided.put(MessageKey.of(message), new AppendOutcome.Duplicate(message));
    }
  }

  private Sql statements(boolean textsOnly) {
    if (textsOnly) {
      return waits ? TEXTS : TEXTS_UNLESS_HELD;
    }
    return waits ? MORE : MORE_UNLESS_HELD;
  }

  private static void set(Query statement, List<Draft> drafts, List<MessageId> newIds)
      throws SQLException {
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

  static Message message(Draft draft, MessageId id, long seq) {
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

  private List<Message> at(List<Place> places) throws SQLException {
    try (Query statement = AT.on(connection)) {
      Place.set(statement, "room_ids", "seqs", places);
      return statement.all(Rows::changedMessage);
    }
  }
}
