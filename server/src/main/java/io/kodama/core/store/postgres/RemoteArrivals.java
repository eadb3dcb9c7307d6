package io.kodama.core.store.postgres;

import io.kodama.core.store.GivenReaction;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Moves messages from the external store into the database before they are changed, replied to or
 * saved. They get the same rows as without an external store, so all statements work on them
 * unchanged. Their external copies are then erased ({@link RemoteSweep}), and later they are moved
 * back ({@link RemoteDepartures}).
 */
public final class RemoteArrivals {

  private static final Sql LOCK = Sql.of("messages", "lock_rooms");
  private static final Sql ABSENT = Sql.of("remote_moves", "absent");
  private static final Sql ROWS = Sql.of("remote_moves", "store_rows");
  private static final Sql EXPECT = Sql.of("remote_moves", "expect_departures");

  private static final Sql DETAILS =
      Sql.together(Sql.of("remote_moves", "store_details"), Sql.of("changes", "write_reactions"));

  private final RemoteMessageStore store;

  RemoteArrivals(RemoteMessageStore store) {
    this.store = store;
  }

  /** Ensures that messages are in the database until the transaction ends. Locks their rooms. */
  public void keep(Connection connection, Collection<Place> places) throws SQLException {
    lock(connection, places.stream().map(Place::room).collect(Collectors.toSet()));
    bringIn(connection, places);
  }

  public static void lock(Connection connection, Collection<RoomId> rooms) throws SQLException {
    try (Query statement = LOCK.on(connection)) {
      statement.setLongs("locked_rooms", rooms, RoomId::value);
      statement.run();
    }
  }

  /**
   * Loads the given messages that are not in the database, and the root messages of their threads.
   * Their rooms must be locked.
   *
   * @return whether any message was loaded
   */
  boolean bringIn(Connection connection, Collection<Place> places) throws SQLException {
    List<MessagePlace> absent = places.isEmpty() ? List.of() : absent(connection, places);
    List<Message> messages = absent.isEmpty() ? List.of() : store.at(absent);
    if (!messages.isEmpty()) {
      admit(connection, messages);
      try (Query statement = EXPECT.on(connection)) {
        Place.set(statement, "room_ids", "seqs", messages.stream().map(Place::of).toList());
        statement.update();
      }
    }
    return !messages.isEmpty();
  }

  private static List<MessagePlace> absent(Connection connection, Collection<Place> places)
      throws SQLException {
    try (Query statement = ABSENT.on(connection)) {
      Place.set(statement, "room_ids", "seqs", places);
      return statement.all(Rows::place);
    }
  }

  /** Inserts the rows of messages that have none. Their rooms must be locked. */
  void admit(Connection connection, List<Message> messages) throws SQLException {
    long number = RemoteNumbers.next(connection);
    try (Query statement = ROWS.on(connection)) {
      RemoteColumns.set(statement, messages);
      statement.set("number", number);
      statement.update();
    }
    List<Message> detailed = messages.stream().filter(message -> !message.isPlain()).toList();
    if (!detailed.isEmpty()) {
      Map<MessagePlace, List<GivenReaction>> reactions = reactions(detailed);
      try (Query statement = DETAILS.on(connection)) {
        RemoteColumns.setDetails(statement, detailed);
        RemoteColumns.setReactions(statement, reactions);
        statement.run();
      }
    }
  }

  private Map<MessagePlace, List<GivenReaction>> reactions(List<Message> messages) {
    List<MessagePlace> places =
        messages.stream()
            .filter(message -> message.revision().rev() > 0 && !message.isDeleted())
            .map(MessagePlace::of)
            .toList();
    return places.isEmpty() ? Map.of() : store.reactions(places);
  }
}
