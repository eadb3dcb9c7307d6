package io.kodama.core.store.postgres;

import static java.util.Objects.requireNonNull;

import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MessagePlace;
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
 * their effects and are moved later ({@link RemoteDepartures}).
 */
final class RemoteAppend {

  private static final Sql WAIT_HARDLY = Sql.of("messages", "wait_hardly");

  private static final Sql STATES =
      Sql.together(Sql.of("remote", "append_number"), Sql.of("remote", "draft_states"));

  private static final Sql TEXTS = Sql.together(Sql.of("messages", "lock_rooms"), STATES);
  private static final Sql TEXTS_UNLESS_HELD = Sql.together(WAIT_HARDLY, TEXTS);
  private static final Sql MORE = Sql.together(DetailBatch.QUESTIONS, STATES);
  private static final Sql MORE_UNLESS_HELD = Sql.together(WAIT_HARDLY, MORE);
  private static final Sql ADVANCE = Sql.of("remote", "advance_rooms");
  private static final Sql STORE = Sql.together(Sql.of("remote_moves", "store_rows"), ADVANCE);
  private static final Sql STORE_FOR_NOW =
      Sql.together(STORE, Sql.of("remote_moves", "expect_departures"));
  private static final Sql END = Sql.together(ADVANCE, Sql.of("messages", "commit"));

  private final Connection connection;
  private final Remote remote;
  private final LongSupplier ids;
  private final boolean waits;
  private final Consumer<Set<RoomId>> written;
  private final Map<MessageKey, AppendOutcome> decided = new HashMap<>();
  private final Map<RoomId, Long> ends = new HashMap<>();

  /**
   * This transaction's write number, and whether new messages currently go to the external store.
   */
  private record WriteNumber(long value, boolean takesNew) {}

  /**
   * Creates a batch.
   *
   * @param remote the view for this transaction
   * @param waits whether to wait for a room that another transaction has locked
   * @param written receives the rooms that are about to be written to the external store, before it
   *     is known whether the transaction commits
   */
  RemoteAppend(
      Connection connection,
      Remote remote,
      LongSupplier ids,
      boolean waits,
      Consumer<Set<RoomId>> written) {
    this.connection = connection;
    this.remote = remote;
    this.ids = ids;
    this.waits = waits;
    this.written = written;
  }

  /**
   * The state of a draft.
   *
   * @param known the {@code seq} of its existing message, if that is in the database
   */
  private record State(Draft draft, @Nullable Long known, boolean isAllowed) {}

  /** Returns one outcome per draft, in order. */
  List<AppendOutcome> append(List<Draft> all) throws SQLException {
    List<Draft> drafts = AppendBatch.distinct(all);
    DetailBatch details = new DetailBatch(drafts);
    List<State> states = new ArrayList<>(drafts.size());
    WriteNumber number;
    try (Query statement = statements(details.isEmpty()).on(connection)) {
      ask(statement, drafts);
      if (!details.isEmpty()) {
        details.ask(statement);
      }
      Query.Results results = statement.results();
      if (details.isEmpty()) {
        results.next(_ -> true); // the locked rooms
      } else {
        details.read(results);
      }
      number = results.next(row -> new WriteNumber(row.getLong(1), row.getBoolean(2))).getFirst();
      results.next(
          row -> {
            Draft draft = drafts.get(row.getInt(1) - 1);
            ends.put(draft.roomId(), row.getLong(2));
            return states.add(new State(draft, SqlValues.longOrNull(row, 3), row.getBoolean(4)));
          });
    }
    recognise(states);
    List<Draft> fresh =
        states.stream()
            .filter(
                state -> state.isAllowed() && !decided.containsKey(MessageKey.of(state.draft())))
            .map(State::draft)
            .toList();
    if (!fresh.isEmpty()) {
      store(fresh, withAnswered(details, drafts), number);
    }
    return AppendBatch.outcomes(all, decided);
  }

  private Sql statements(boolean textsOnly) {
    if (textsOnly) {
      return waits ? TEXTS : TEXTS_UNLESS_HELD;
    }
    return waits ? MORE : MORE_UNLESS_HELD;
  }

  private static void ask(Query statement, List<Draft> drafts) throws SQLException {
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
  private DetailBatch withAnswered(DetailBatch details, List<Draft> drafts) throws SQLException {
    if (!remote.arrivals().bringIn(connection, details.unknown())) {
      return details;
    }
    DetailBatch again = new DetailBatch(drafts);
    try (Query statement = DetailBatch.QUESTIONS.on(connection)) {
      statement.setLongs("locked_rooms", ends.keySet(), RoomId::value);
      again.ask(statement);
      again.read(statement.results());
    }
    return again;
  }

  /** Finds the drafts that are already stored. */
  private void recognise(List<State> states) throws SQLException {
    List<MessagePlace> here = new ArrayList<>(0);
    Set<MessageKey> others = new HashSet<>();
    for (State state : states) {
      Long known = state.known();
      if (known == null) {
        others.add(MessageKey.of(state.draft()));
      } else {
        here.add(new MessagePlace(state.draft().roomId(), known));
      }
    }
    if (!here.isEmpty()) {
      remote.rows().at(connection, here).forEach(this::noteRepeat);
    }
    remote.rows().find(connection, others, ends).forEach(this::noteRepeat);
  }

  private void noteRepeat(Message message) {
    decided.put(MessageKey.of(message), new AppendOutcome.Duplicate(message));
  }

  private void store(List<Draft> drafts, DetailBatch details, WriteNumber number)
      throws SQLException {
    List<Message> messages = new ArrayList<>(drafts.size());
    Map<RoomId, Message> first = new HashMap<>();
    Map<RoomId, Message> last = new HashMap<>();
    for (Draft draft : drafts) {
      long seq = ends.merge(draft.roomId(), 1L, Long::sum);
      Message message = AppendBatch.message(draft, new MessageId(ids.getAsLong()), seq);
      AppendOutcome.Stored stored =
          details.isEmpty() ? new AppendOutcome.Stored(message) : details.complete(message, draft);
      decided.put(MessageKey.of(draft), stored);
      messages.add(stored.message());
      first.putIfAbsent(draft.roomId(), message);
      last.put(draft.roomId(), message);
    }
    Set<Place> detailed = details.detailed();
    boolean takesNew = remote.takesNew() && number.takesNew();
    Map<Boolean, List<Message>> byPlace =
        messages.stream()
            .collect(
                Collectors.partitioningBy(
                    message -> takesNew && !detailed.contains(Place.of(message))));
    List<Message> there = requireNonNull(byPlace.get(true));
    List<Message> here = requireNonNull(byPlace.get(false));
    if (!there.isEmpty()) {
      written.accept(first.keySet());
      remote.store().put(number.value(), there);
    }
    Sql storing = takesNew ? STORE_FOR_NOW : STORE;
    try (Query statement = (here.isEmpty() ? END : storing).on(connection)) {
      if (!here.isEmpty()) {
        RemoteColumns.set(statement, here);
        statement.set("number", number.value());
      }
      statement.setLongs("advanced_rooms", first.keySet(), RoomId::value);
      statement.setLongs("last_seqs", first.keySet(), ends::get);
      statement.setTimes("oldest", first.values(), Message::timestamp);
      statement.setTimes(
          "newest", first.keySet(), room -> requireNonNull(last.get(room)).timestamp());
      statement.run();
    }
    if (!here.isEmpty()) {
      details.write(connection);
    }
  }
}
