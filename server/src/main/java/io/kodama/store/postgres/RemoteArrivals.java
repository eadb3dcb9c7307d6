package io.kodama.store.postgres;

import io.kodama.message.Message;
import io.kodama.message.RoomId;
import io.kodama.store.MessagePlace;
import io.kodama.store.RemoteMessageStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * How plain messages come out of their store and into the database, because something happens with
 * them: they are changed, answered, or kept for later. From then on they have a row there, and one
 * in {@code message_changes}, which says that they stay. Their texts are then erased in the store
 * ({@link RemoteSweep}).
 */
final class RemoteArrivals {

  private static final Sql LOCK = Sql.of("messages", "lock_rooms");
  private static final Sql ENDS = Sql.of("remote", "ends_of_rooms");
  private static final Sql BRING = Sql.of("remote", "bring_in");
  private static final Sql KEEP = Sql.of("remote", "keep_rows");

  private final RemoteMessageStore store;

  RemoteArrivals(RemoteMessageStore store) {
    this.store = store;
  }

  /** Has messages stay in the database from now on, wherever they are. Locks their rooms. */
  void keep(Connection connection, Collection<Place> places) throws SQLException {
    lock(connection, places.stream().map(Place::room).collect(Collectors.toSet()));
    Set<Place> missing = new HashSet<>(places);
    try (Query statement = KEEP.on(connection)) {
      Place.set(statement, "room_ids", "seqs", places);
      statement
          .all(row -> new Place(new RoomId(row.getLong(1)), row.getLong(2)))
          .forEach(missing::remove);
    }
    bringIn(connection, missing);
  }

  static void lock(Connection connection, Collection<RoomId> rooms) throws SQLException {
    try (Query statement = LOCK.on(connection)) {
      statement.setLongs("locked_rooms", rooms, RoomId::value);
      statement.run();
    }
  }

  private record End(long seq, long number) {}

  /**
   * Brings in what lies in places for which the database has no row. Their rooms are locked.
   *
   * @return those in which there is a message
   */
  List<Message> bringIn(Connection connection, Collection<Place> places) throws SQLException {
    if (places.isEmpty()) {
      return List.of();
    }
    Map<RoomId, End> ends = new HashMap<>();
    try (Query statement = ENDS.on(connection)) {
      statement.setLongs(
          "room_ids", places.stream().map(Place::room).collect(Collectors.toSet()), RoomId::value);
      statement.all(
          row -> ends.put(new RoomId(row.getLong(1)), new End(row.getLong(2), row.getLong(3))));
    }
    List<MessagePlace> there =
        places.stream()
            .filter(place -> place.seq() > 0 && ends.containsKey(place.room()))
            .filter(place -> place.seq() <= Objects.requireNonNull(ends.get(place.room())).seq())
            .map(place -> new MessagePlace(place.room(), place.seq()))
            .toList();
    List<Message> messages = there.isEmpty() ? List.of() : store.at(there);
    if (!messages.isEmpty()) {
      store(connection, messages, room -> Objects.requireNonNull(ends.get(room)).number());
    }
    return messages;
  }

  /**
   * Gives messages the rows by which they stay.
   *
   * @param numbers of the writes that will erase their places in the store
   */
  static void store(Connection connection, List<Message> messages, ToLongFunction<RoomId> numbers)
      throws SQLException {
    try (Query statement = BRING.on(connection)) {
      RemoteColumns.set(statement, messages);
      statement.setLongs("numbers", messages, message -> numbers.applyAsLong(message.roomId()));
      statement.update();
    }
  }
}
