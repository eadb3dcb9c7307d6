package io.kodama.core.store.postgres;

import io.kodama.core.store.ChangeStore.OwnReaction;
import io.kodama.core.store.GivenReaction;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads reactions from either store; they are stored with their message. Queries both stores in the
 * same way as {@link RemoteRows}.
 */
public final class RemoteReactions {

  private static final Sql HERE = Sql.of("remote", "reactions_here");

  /**
   * Selects the reactions of a range of users that were added or removed after one {@code rev}, up
   * to and including another.
   */
  record Which(long fromUser, long toUser, long afterRev, long toRev) {

    static final Which ALL = between(0, Long.MAX_VALUE);
    private static final Which NONE = new Which(0, 0, 0, 0);

    static Which between(long afterRev, long toRev) {
      return new Which(0, Long.MAX_VALUE, afterRev, toRev);
    }

    private boolean has(GivenReaction given) {
      long user = given.userId().value();
      return user >= fromUser && user <= toUser && given.rev() > afterRev && given.rev() <= toRev;
    }
  }

  private final PostgresDatabase database;
  private final RemoteMessageStore store;

  RemoteReactions(PostgresDatabase database, RemoteMessageStore store) {
    this.database = database;
    this.store = store;
  }

  /** Returns the matching per-user reactions to messages of one room. */
  List<OwnReaction> own(Collection<MessagePlace> places, Which which) {
    List<OwnReaction> own = new ArrayList<>();
    for (Map.Entry<MessagePlace, List<GivenReaction>> message : to(places, which).entrySet()) {
      for (GivenReaction given : message.getValue()) {
        own.add(
            new OwnReaction(message.getKey().seq(), given.reaction(), given.userId(), given.on()));
      }
    }
    return own;
  }

  /** Returns a user's current reactions, for the messages that have any. */
  public Map<MessagePlace, Set<String>> of(UserId user, Collection<MessagePlace> places) {
    Which which = new Which(user.value(), user.value(), 0, Long.MAX_VALUE);
    Map<MessagePlace, Set<String>> standing = new HashMap<>();
    for (Map.Entry<MessagePlace, List<GivenReaction>> message : to(places, which).entrySet()) {
      for (GivenReaction given : message.getValue()) {
        if (given.on()) {
          standing.computeIfAbsent(message.getKey(), _ -> new HashSet<>()).add(given.reaction());
        }
      }
    }
    return standing;
  }

  /** Returns the matching reactions for each position that holds a message. */
  private Map<MessagePlace, List<GivenReaction>> to(Collection<MessagePlace> places, Which which) {
    Map<MessagePlace, List<GivenReaction>> found = new HashMap<>();
    Set<MessagePlace> open = new HashSet<>(places);
    for (int attempt = 0; attempt < RemoteRows.ATTEMPTS && !open.isEmpty(); attempt++) {
      found.putAll(here(open, which));
      open.removeAll(found.keySet());
      if (!open.isEmpty()) {
        store
            .reactions(open)
            .forEach((place, all) -> found.put(place, all.stream().filter(which::has).toList()));
        open.removeAll(found.keySet());
      }
    }
    return found;
  }

  /** Returns all reactions to a message in the external store, or empty if it is not there. */
  Optional<List<GivenReaction>> there(MessagePlace place) {
    List<MessagePlace> one = List.of(place);
    return here(one, Which.NONE).isEmpty()
        ? Optional.ofNullable(store.reactions(one).get(place))
        : Optional.empty();
  }

  private Map<MessagePlace, List<GivenReaction>> here(
      Collection<MessagePlace> places, Which which) {
    return database.autocommit("read reactions", connection -> here(connection, places, which));
  }

  /** Returns the matching reactions for each position whose message is in the database. */
  static Map<MessagePlace, List<GivenReaction>> here(
      Connection connection, Collection<MessagePlace> places, Which which) throws SQLException {
    Map<MessagePlace, List<GivenReaction>> found = new HashMap<>();
    try (Query statement = HERE.on(connection)) {
      Place.set(statement, "room_ids", "seqs", places.stream().map(Place::of).toList());
      statement.set("from_user", which.fromUser());
      statement.set("to_user", which.toUser());
      statement.set("after_rev", which.afterRev());
      statement.set("to_rev", which.toRev());
      statement.all(
          row -> {
            List<GivenReaction> its =
                found.computeIfAbsent(Rows.place(row), _ -> new ArrayList<>());
            Long user = SqlValues.longOrNull(row, 3);
            return user != null
                && its.add(
                    new GivenReaction(
                        new UserId(user), row.getString(4), row.getLong(5), row.getBoolean(6)));
          });
    }
    return found;
  }
}
