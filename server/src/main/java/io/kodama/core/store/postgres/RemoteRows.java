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
 * Messages where there is a remote store: the one place that puts both together.
 *
 * <p>The database is asked first: where the room ends, and what it has of a part. Since no {@code
 * seq} is missing, the other places of the part lie in the store. A message may move between the
 * two questions; then it is in neither answer, and both are asked again. What is in both is read
 * from the database.
 */
public final class RemoteRows {

  private static final Sql PARTS = Sql.of("remote", "parts_of_rooms");
  private static final int NUMBER = Rows.MESSAGE_COLUMNS + Rows.DETAIL_COLUMNS + 3;

  /** A message moves once in a long while. */
  static final int ATTEMPTS = 5;

  /** So many messages of a room are cheaper to read as a run than one by one. */
  private static final int RUN = 200;

  private final PostgresDatabase database;
  private final RemoteMessageStore store;

  RemoteRows(PostgresDatabase database, RemoteMessageStore store) {
    this.database = database;
    this.store = store;
  }

  /** How the database is asked for what it has of some parts. */
  private interface Question<E extends Exception> {
    List<Part> ask(List<Asked> asked) throws E;
  }

  /** Whole parts, one for each that is asked for, in order. */
  public List<Part> read(List<Asked> asked) {
    return whole(asked, here(asked), this::here);
  }

  /** The same on the connection of a transaction. */
  public List<Part> read(Connection connection, List<Asked> asked) throws SQLException {
    return whole(asked, here(connection, asked), lacking -> here(connection, lacking));
  }

  /** One part, which a standby may tell as far as the caller knows of its room. */
  Part read(Asked asked, RoomHead known) {
    List<Asked> all = List.of(asked);
    List<Part> parts =
        database.read(
            "read history of room " + asked.room(),
            connection -> here(connection, all),
            found -> found.getFirst().isAt(known));
    return whole(all, parts, this::here).getFirst();
  }

  /** Those of the places in which there is a message, as it is now. */
  public Map<MessagePlace, Message> at(Collection<MessagePlace> places) {
    return byPlace(read(places.stream().map(Asked::of).toList()));
  }

  /** The same on the connection of a transaction. */
  Collection<Message> at(Connection connection, Collection<MessagePlace> places)
      throws SQLException {
    return byPlace(read(connection, places.stream().map(Asked::of).toList())).values();
  }

  /**
   * Those of the messages that lie in the store. What it finds in a place where the database has
   * another message came to no commit.
   *
   * @param ends where the rooms of the keys end
   */
  List<Message> find(Connection connection, Set<MessageKey> keys, Map<RoomId, Long> ends)
      throws SQLException {
    return find(keys, ends, asked -> here(connection, asked));
  }

  /** The same outside a transaction. */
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

  /** Places of a part that are empty here and there. */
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

  /** The same where the room is locked, so that nothing moves. */
  List<MessagePlace> lost(Connection connection, Asked asked) throws SQLException {
    return fill(here(connection, List.of(asked))).getFirst().missing();
  }

  private static StoreUnavailableException lost(MessagePlace place) {
    String message =
        "message %d of room %s is in no store; see `kodama history check`"
            .formatted(place.seq(), place.roomId());
    return new StoreUnavailableException(message, new IllegalStateException(message));
  }

  /** Adds what lies in the store. */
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
