package io.kodama.core.store.postgres;

import io.kodama.core.store.GivenReaction;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.postgres.RemoteReactions.Which;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Moves messages, with all their changes, from the database to the external store.
 *
 * <ol>
 *   <li>Their positions are first queued for erasure, without a write number yet. This ensures that
 *       no copy remains of a message that fails to move and is later deleted in the database.
 *   <li>One transaction locks their rooms, removes those queue entries, writes the messages to the
 *       external store, reads them back and deletes their rows.
 * </ol>
 *
 * <p>An erasure cannot affect a message that has moved: the write number is allocated after the
 * queue entry is removed, so it is greater than that of any erasure ever sent for the position.
 */
final class RemoteDepartures {

  private static final Sql DUE = Sql.of("remote_moves", "take_due");
  private static final Sql ANNOUNCE = Sql.of("remote_moves", "announce");
  private static final Sql IS_TAKING = Sql.of("remote_moves", "is_taking");
  private static final Sql LEAVING = Sql.of("remote_moves", "take_announced");
  private static final Sql PUT_OFF = Sql.of("remote_moves", "put_off");

  private static final Sql DELETE =
      Sql.together(
          Sql.of("remote_moves", "begin_move"),
          Sql.of("remote_moves", "note_moved"),
          Sql.of("remote_moves", "keep_details"),
          Sql.of("remote_moves", "delete_details"),
          Sql.of("remote_moves", "delete_moved"));

  /** Small enough that writers in the rooms wait only a few hundredths of a second. */
  static final int PLACES_AT_ONCE = 1_000;

  private static final int ROOMS_AT_ONCE = 20;

  private final PostgresDatabase database;
  private final Remote remote;

  RemoteDepartures(Remote remote) {
    this.database = remote.database();
    this.remote = remote;
  }

  /**
   * Moves a batch of messages whose time in the database has expired. Returns whether more may be
   * due.
   */
  boolean step() {
    if (!remote.takesNew()) {
      return false;
    }
    List<Place> due =
        database.autocommit(
            "look which messages are to leave",
            connection -> {
              try (Query statement = DUE.on(connection)) {
                statement.set("stay", remote.stay().toMillis());
                statement.set("limit", PLACES_AT_ONCE);
                return statement.all(row -> Place.of(Rows.place(row)));
              }
            });
    due.stream().collect(Collectors.groupingBy(Place::room)).values().stream()
        .gather(Gatherers.windowFixed(ROOMS_AT_ONCE))
        .forEach(rooms -> move(rooms.stream().flatMap(List::stream).toList()));
    return due.size() == PLACES_AT_ONCE;
  }

  /**
   * Moves messages. Those that must stay are checked again the next day.
   *
   * @return the number of messages moved
   */
  int move(List<Place> places) {
    database.write(
        "announce that messages leave",
        ANNOUNCE,
        statement -> Place.set(statement, "room_ids", "seqs", places));
    return database.transact(
        "move " + places.size() + " messages", connection -> move(connection, places));
  }

  private int move(Connection connection, List<Place> places) throws SQLException {
    Set<RoomId> rooms = places.stream().map(Place::room).collect(Collectors.toSet());
    RemoteArrivals.lock(connection, rooms);
    if (!isTaking(connection)) {
      return 0;
    }
    List<Message> messages;
    try (Query statement = LEAVING.on(connection)) {
      Place.set(statement, "room_ids", "seqs", places);
      messages = statement.all(Rows::changedMessage);
    }
    Set<Place> moved = messages.stream().map(Place::of).collect(Collectors.toSet());
    if (!moved.isEmpty()) {
      copy(connection, messages);
      run(connection, DELETE, moved);
    }
    List<Place> others = places.stream().filter(place -> !moved.contains(place)).toList();
    if (!others.isEmpty()) {
      run(connection, PUT_OFF, others);
    }
    return moved.size();
  }

  /**
   * Call this after locking the rooms: a migration back to the database waits for transactions that
   * already hold locks.
   */
  private static boolean isTaking(Connection connection) throws SQLException {
    try (Query statement = IS_TAKING.on(connection)) {
      return statement.one(row -> row.getBoolean(1)).orElseThrow();
    }
  }

  private void copy(Connection connection, List<Message> messages) throws SQLException {
    List<MessagePlace> places = new ArrayList<>(messages.size());
    List<MessagePlace> changed = new ArrayList<>();
    for (Message message : messages) {
      places.add(MessagePlace.of(message));
      if (message.revision().rev() > 0) {
        changed.add(places.getLast());
      }
    }
    Map<MessagePlace, List<GivenReaction>> reactions =
        RemoteReactions.here(connection, changed, Which.ALL);
    reactions.values().removeIf(List::isEmpty);
    RemoteMessageStore store = remote.hurried().store();
    store.put(RemoteNumbers.next(connection), messages, reactions);
    if (!new HashSet<>(store.at(places)).containsAll(messages)
        || (!reactions.isEmpty() && !store.reactions(reactions.keySet()).equals(reactions))) {
      String failure = "messages read otherwise than they were put, from " + places.getFirst();
      throw new StoreUnavailableException(failure, new IllegalStateException(failure));
    }
  }

  private static void run(Connection connection, Sql sql, Collection<Place> places)
      throws SQLException {
    try (Query statement = sql.on(connection)) {
      Place.set(statement, "room_ids", "seqs", places);
      statement.run();
    }
  }
}
