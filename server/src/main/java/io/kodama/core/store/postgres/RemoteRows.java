package io.kodama.core.store.postgres;

import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.Part.Asked;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads messages from the database and the external store. This is the only class that merges the
 * two.
 *
 * <p>The database is queried first, for the room's head and its messages in a range. Because {@code
 * seq} has no gaps, the other positions of the range are in the external store. A message that
 * moves between the two queries is in neither result, so both are repeated. If a message is in both
 * stores, the database takes precedence.
 */
public final class RemoteRows {

  private static final Sql PARTS = Sql.of("remote", "parts_of_rooms");
  private static final int NUMBER = Rows.MESSAGE_COLUMNS + Rows.DETAIL_COLUMNS + 3;

  /** A few attempts are enough, because a message moves rarely. */
  static final int ATTEMPTS = 5;

  /** From this many messages of a room on, a range read is cheaper than individual reads. */
  private static final int RUN = 200;

  private final PostgresDatabase database;
  private final RemoteMessageStore store;

  RemoteRows(PostgresDatabase database, RemoteMessageStore store) {
    this.database = database;
    this.store = store;
  }

  /** Queries the database for its messages in some ranges. */
  private interface Question<E extends Exception> {
    List<Part> ask(List<Asked> asked) throws E;
  }

  /** Returns one complete range per request, in order. */
  public List<Part> read(List<Asked> asked) {
    return whole(asked, here(asked), this::here);
  }

  /** Reads complete ranges on a transaction's connection. */
  public List<Part> read(Connection connection, List<Asked> asked) throws SQLException {
    return whole(asked, here(connection, asked), lacking -> here(connection, lacking));
  }

  /** Reads one range, from a standby if it has reached the position that the caller knows. */
  Part read(Asked asked, RoomHead known) {
    List<Asked> all = List.of(asked);
    List<Part> parts =
        database.read(
            "read history of room " + asked.room(),
            connection -> here(connection, all),
            found -> found.getFirst().isAt(known));
    return whole(all, parts, this::here).getFirst();
  }

  /**
   * Returns the current state of the messages at these positions. Omits positions without a
   * message.
   */
  public Map<MessagePlace, Message> at(Collection<MessagePlace> places) {
    return byPlace(read(places.stream().map(Asked::of).toList()));
  }

  /** Reads the messages at these positions on a transaction's connection. */
  Collection<Message> at(Connection connection, Collection<MessagePlace> places)
      throws SQLException {
    return byPlace(read(connection, places.stream().map(Asked::of).toList())).values();
  }

  /**
   * Finds the messages with these keys in the external store. Ignores an entry at a position where
   * the database has another message, because it was never committed.
   *
   * @param ends the last {@code seq} of each key's room
   */
  List<Message> find(Connection connection, Set<MessageKey> keys, Map<RoomId, Long> ends)
      throws SQLException {
    return find(keys, ends, asked -> here(connection, asked));
  }

  /** Finds the messages with these keys in the external store, outside a transaction. */
  List<Message> find(Set<MessageKey> keys, Map<RoomId, Long> ends) {
    return find(keys, ends, this::here);
  }

  private <E extends Exception> List<Message> find(
      Set<MessageKey> keys, Map<RoomId, Long> ends, Question<E> question) throws E {
    List<MessageKey> possible =
        keys.stream().filter(key -> ends.getOrDefault(key.roomId(), 0L) > 0).toList();
    List<Message> found = possible.isEmpty() ? List.of() : store.find(possible, ends);
    if (found.isEmpty()) {
      return found;
    }
    Map<MessagePlace, Message> here =
        byPlace(question.ask(found.stream().map(MessagePlace::of).map(Asked::of).toList()));
    return found.stream()
        .map(message -> here.getOrDefault(MessagePlace.of(message), message))
        .filter(message -> keys.contains(MessageKey.of(message)))
        .toList();
  }

  private static Map<MessagePlace, Message> byPlace(List<Part> parts) {
    return parts.stream()
        .flatMap(part -> part.messages().stream())
        .collect(Collectors.toMap(MessagePlace::of, message -> message, (one, _) -> one));
  }

  private <E extends Exception> List<Part> whole(
      List<Asked> asked, List<Part> here, Question<E> question) throws E {
    List<Part> parts = new ArrayList<>(fill(here));
    for (int attempt = 1; ; attempt++) {
      int[] lacking =
          IntStream.range(0, parts.size()).filter(i -> !parts.get(i).isWhole()).toArray();
      if (lacking.length == 0) {
        return parts;
      }
      if (attempt == ATTEMPTS) {
        throw lost(parts.get(lacking[0]).missing().getFirst());
      }
      List<Part> again = fill(question.ask(IntStream.of(lacking).mapToObj(asked::get).toList()));
      for (int i = 0; i < lacking.length; i++) {
        parts.set(lacking[i], again.get(i));
      }
    }
  }

  /** Returns the positions of a range that are empty in both stores. */
  List<MessagePlace> lost(Asked asked) {
    List<MessagePlace> missing = List.of();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      missing = fill(here(List.of(asked))).getFirst().missing();
      if (missing.isEmpty()) {
        return missing;
      }
    }
    return missing;
  }

  /**
   * Returns the positions that are empty in both stores. The room must be locked, so that no
   * message moves.
   */
  List<MessagePlace> lost(Connection connection, Asked asked) throws SQLException {
    return fill(here(connection, List.of(asked))).getFirst().missing();
  }

  private static StoreUnavailableException lost(MessagePlace place) {
    String message =
        "message %d of room %s is in no store; see `kodama history check`"
            .formatted(place.seq(), place.roomId());
    return new StoreUnavailableException(message, new IllegalStateException(message));
  }

  /** Fills the gaps of ranges from the external store. */
  private List<Part> fill(List<Part> parts) {
    List<MessagePlace> scattered = new ArrayList<>();
    Map<MessagePlace, Message> found = new HashMap<>();
    for (Part part : parts) {
      List<MessagePlace> missing = part.isWhole() ? List.of() : part.missing();
      if (missing.size() >= RUN || (parts.size() == 1 && missing.size() > 1)) {
        store
            .run(part.room(), missing.getFirst().seq(), missing.getLast().seq())
            .forEach(message -> found.put(MessagePlace.of(message), message));
      } else {
        scattered.addAll(missing);
      }
    }
    if (!scattered.isEmpty()) {
      store.at(scattered).forEach(message -> found.put(MessagePlace.of(message), message));
    }
    return found.isEmpty() ? parts : parts.stream().map(part -> part.with(found)).toList();
  }

  private List<Part> here(List<Asked> asked) {
    return asked.isEmpty()
        ? List.of()
        : database.autocommit("read parts of rooms", connection -> here(connection, asked));
  }

  private record Row(int number, long after, long upTo, RoomRow row) {}

  private static List<Part> here(Connection connection, List<Asked> asked) throws SQLException {
    try (Query statement = PARTS.on(connection)) {
      statement.setLongs("room_ids", asked, part -> part.room().value());
      statement.setLongs("after_seqs", asked, Asked::after);
      statement.setLongs("up_to", asked, Asked::upTo);
      statement.setLongs("sizes", asked, part -> (long) part.size());
      statement.setFlags("are_last", asked, Asked::isLast);
      Map<Integer, List<Row>> rows =
          statement
              .all(
                  row ->
                      new Row(
                          row.getInt(NUMBER) - 1,
                          row.getLong(NUMBER + 1),
                          row.getLong(NUMBER + 2),
                          RoomRow.read(row)))
              .stream()
              .collect(Collectors.groupingBy(Row::number));
      return IntStream.range(0, asked.size())
          .mapToObj(i -> part(asked.get(i).room(), rows.getOrDefault(i, List.of())))
          .toList();
    }
  }

  private static Part part(RoomId room, List<Row> rows) {
    if (rows.isEmpty()) {
      return Part.none(room);
    }
    Row first = rows.getFirst();
    List<Message> messages = RoomRow.messages(rows.stream().map(Row::row).toList());
    return new Part(room, first.after(), first.upTo(), messages, first.row().head());
  }
}
