package io.kodama.core.store.postgres;

import static java.util.Objects.requireNonNull;

import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.postgres.columns.MessageColumnBinder;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The counterpart of {@link AppendBatch} for an external store. Single use, on one connection.
 *
 * <p>It first locks the rooms, which fixes the next {@code seq} and shows which drafts are
 * duplicates in either store. It then writes the plain messages to the external store, and the
 * commit advances the rooms' heads past them. A failure before the commit leaves nothing visible:
 * the next batch has a greater write number and replaces the entries above a room's head, even if a
 * write of this batch arrives later. Messages with details are stored in the database with all
 * their effects and are moved later ({@link RemoteMessageOffloader}).
 */
final class RemoteAppendBatch {

  private static final Sql SET_SHORT_LOCK_TIMEOUT = Sql.of("set_short_lock_timeout");

  private static final Sql STATES =
      Sql.combine(Sql.of("allocate_append_number"), Sql.of("find_draft_states"));

  private static final Sql READ_PLAIN = Sql.combine(Sql.of("lock_rooms"), STATES);
  private static final Sql READ_PLAIN_UNLESS_LOCKED =
      Sql.combine(SET_SHORT_LOCK_TIMEOUT, READ_PLAIN);
  private static final Sql READ_WITH_DETAILS = Sql.combine(MessageDetailBatch.READ, STATES);
  private static final Sql READ_WITH_DETAILS_UNLESS_LOCKED =
      Sql.combine(SET_SHORT_LOCK_TIMEOUT, READ_WITH_DETAILS);
  private static final Sql ADVANCE =
      Sql.combine(
          Sql.of("advance_rooms"), Sql.of("record_authors"), Sql.of("record_slow_mode_posts"));
  private static final Sql STORE = Sql.combine(Sql.of("insert_messages"), ADVANCE);
  private static final Sql STORE_AND_SCHEDULE_OFFLOAD =
      Sql.combine(STORE, Sql.of("schedule_offload"));
  private static final Sql ADVANCE_AND_COMMIT =
      Sql.combine(ADVANCE, Sql.of(ChangeBatch.class, "commit"));

  private final Connection connection;
  private final RemoteTier remote;
  private final LongSupplier ids;
  private final boolean waitForLocks;
  private final Consumer<Set<RoomId>> onRemoteWrite;
  private final Map<MessageKey, AppendOutcome> outcomesByKey = new HashMap<>();
  private final Map<RoomId, Long> lastSeqs = new HashMap<>();

  /**
   * This transaction's write number, and whether new messages currently go to the external store.
   */
  private record WriteNumber(long value, boolean acceptsNewMessages) {}

  /**
   * Creates a batch.
   *
   * @param remote the view for this transaction
   * @param waitForLocks whether to wait for a room that another transaction has locked
   * @param onRemoteWrite receives the rooms that are about to be written to the external store,
   *     before it is known whether the transaction commits
   */
  RemoteAppendBatch(
      Connection connection,
      RemoteTier remote,
      LongSupplier ids,
      boolean waitForLocks,
      Consumer<Set<RoomId>> onRemoteWrite) {
    this.connection = connection;
    this.remote = remote;
    this.ids = ids;
    this.waitForLocks = waitForLocks;
    this.onRemoteWrite = onRemoteWrite;
  }

  /**
   * The state of a draft.
   *
   * @param existingSeq the {@code seq} of its existing message, if that is in the database
   */
  private record DraftState(Draft draft, @Nullable Long existingSeq, boolean isAllowed) {}

  /** Returns one outcome per draft, in order. */
  List<AppendOutcome> append(List<Draft> all) throws SQLException {
    List<Draft> drafts = AppendBatch.distinct(all);
    MessageDetailBatch details = new MessageDetailBatch(drafts, remote.database().presence());
    List<DraftState> states = new ArrayList<>(drafts.size());
    List<WriteNumber> numbers = new ArrayList<>(1);
    Query statement = statements(details.isEmpty()).on(connection);
    bind(statement, drafts);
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
          results.next(row -> numbers.add(new WriteNumber(row.getLong(1), row.getBoolean(2))));
          results.next(
              row -> {
                Draft draft = drafts.get(row.getInt(1) - 1);
                lastSeqs.put(draft.roomId(), row.getLong(2));
                return states.add(
                    new DraftState(draft, SqlValues.longOrNull(row, 3), row.getBoolean(4)));
              });
        });
    WriteNumber number = numbers.getFirst();
    // A duplicate reply also needs its thread, to find the followers.
    MessageDetailBatch resolved = withReferencedMessages(details, drafts);
    findDuplicates(states, resolved);
    List<Draft> newDrafts =
        states.stream()
            .filter(
                state ->
                    state.isAllowed() && !outcomesByKey.containsKey(MessageKey.of(state.draft())))
            .map(DraftState::draft)
            .toList();
    if (!newDrafts.isEmpty()) {
      store(newDrafts, resolved, number);
    }
    return AppendBatch.toOutcomes(all, outcomesByKey);
  }

  private Sql statements(boolean textsOnly) {
    if (textsOnly) {
      return waitForLocks ? READ_PLAIN : READ_PLAIN_UNLESS_LOCKED;
    }
    return waitForLocks ? READ_WITH_DETAILS : READ_WITH_DETAILS_UNLESS_LOCKED;
  }

  private static void bind(Query statement, List<Draft> drafts) {
    Set<RoomId> rooms = drafts.stream().map(Draft::roomId).collect(Collectors.toSet());
    statement.setLongs("locked_rooms", rooms, RoomId::value);
    statement.setLongs("room_ids", drafts, draft -> draft.roomId().value());
    statement.setLongs("user_ids", drafts, draft -> draft.userId().value());
    statement.setUuids("client_ids", drafts, Draft::clientId);
    statement.setTimes("accepted", drafts, AppendBatch::timestamp);
  }

  /**
   * Brings the referenced messages into the database and, if any were missing, reads the details
   * again.
   */
  private MessageDetailBatch withReferencedMessages(MessageDetailBatch details, List<Draft> drafts)
      throws SQLException {
    if (!remote.loader().loadMissing(connection, details.missingReferences())) {
      return details;
    }
    MessageDetailBatch reloaded = new MessageDetailBatch(drafts, remote.database().presence());
    Query statement =
        MessageDetailBatch.READ
            .on(connection)
            .setLongs("locked_rooms", lastSeqs.keySet(), RoomId::value);
    reloaded.bind(statement);
    statement.results(reloaded::read);
    return reloaded;
  }

  /** Finds the drafts that are already stored. */
  private void findDuplicates(List<DraftState> states, MessageDetailBatch details)
      throws SQLException {
    List<MessagePosition> local = new ArrayList<>(0);
    Set<MessageKey> others = new HashSet<>();
    for (DraftState state : states) {
      Long existingSeq = state.existingSeq();
      if (existingSeq == null) {
        others.add(MessageKey.of(state.draft()));
      } else {
        local.add(new MessagePosition(state.draft().roomId(), existingSeq));
      }
    }
    if (!local.isEmpty()) {
      remote
          .reader()
          .readAt(connection, local)
          .forEach(message -> recordDuplicate(message, details));
    }
    remote
        .reader()
        .find(connection, others, lastSeqs)
        .forEach(message -> recordDuplicate(message, details));
  }

  private void recordDuplicate(Message message, MessageDetailBatch details) {
    outcomesByKey.put(
        MessageKey.of(message),
        new AppendOutcome.Duplicate(message, details.threadFollowers(message)));
  }

  private void store(List<Draft> drafts, MessageDetailBatch details, WriteNumber number)
      throws SQLException {
    List<Message> messages = new ArrayList<>(drafts.size());
    List<Message> withLinks = new ArrayList<>(0);
    Map<RoomId, Message> first = new HashMap<>();
    Map<RoomId, Message> last = new HashMap<>();
    for (Draft draft : drafts) {
      long seq = lastSeqs.merge(draft.roomId(), 1L, Long::sum);
      Message message = AppendBatch.toMessage(draft, new MessageId(ids.getAsLong()), seq);
      AppendOutcome.Stored stored =
          details.isEmpty()
              ? new AppendOutcome.Stored(message)
              : details.complete(connection, message, draft, ids);
      outcomesByKey.put(MessageKey.of(draft), stored);
      messages.add(stored.message());
      first.putIfAbsent(draft.roomId(), message);
      last.put(draft.roomId(), message);
      if (LinkPreviewQueue.needsJob(draft)) {
        withLinks.add(message);
      }
    }
    LinkPreviewQueue.add(connection, withLinks);
    Set<MessageRowKey> detailed = details.detailedPositions();
    boolean acceptsNewMessages = remote.acceptsNewMessages() && number.acceptsNewMessages();
    Map<Boolean, List<Message>> byTier =
        messages.stream()
            .collect(
                Collectors.partitioningBy(
                    message ->
                        acceptsNewMessages && !detailed.contains(MessageRowKey.of(message))));
    List<Message> external = requireNonNull(byTier.get(true));
    List<Message> local = requireNonNull(byTier.get(false));
    if (!external.isEmpty()) {
      onRemoteWrite.accept(first.keySet());
      remote.store().put(number.value(), external);
    }
    Sql storing = acceptsNewMessages ? STORE_AND_SCHEDULE_OFFLOAD : STORE;
    Query statement = (local.isEmpty() ? ADVANCE_AND_COMMIT : storing).on(connection);
    if (!local.isEmpty()) {
      MessageColumnBinder.bind(statement, local);
      statement.set("number", number.value());
    }
    statement.setLongs("author_rooms", external, message -> message.roomId().value());
    statement.setLongs("authors", external, message -> message.userId().value());
    statement.setLongs("author_seqs", external, Message::seq);
    statement.setLongs("post_rooms", messages, message -> message.roomId().value());
    statement.setLongs("post_users", messages, message -> message.userId().value());
    statement.setUuids("post_clients", messages, Message::clientId);
    statement.setTimes("post_times", messages, Message::timestamp);
    statement.setLongs("advanced_rooms", first.keySet(), RoomId::value);
    statement.setLongs("last_seqs", first.keySet(), lastSeqs::get);
    statement.setTimes("oldest", first.values(), Message::timestamp);
    statement.setTimes(
        "newest", first.keySet(), room -> requireNonNull(last.get(room)).timestamp());
    statement.run();
    if (!local.isEmpty()) {
      details.write(connection);
    }
  }
}
