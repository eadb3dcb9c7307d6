package io.kodama.core.store.postgres;

import io.kodama.core.store.ChangePage;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.GivenReaction;
import io.kodama.core.store.MessagePlace;
import io.kodama.core.store.postgres.RemoteReactions.Which;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.UnknownCursorException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The PostgreSQL implementation of {@link ChangeStore}. */
public final class PostgresChangeStore implements ChangeStore {

  private static final Sql AFTER = Sql.of("changes", "changes_after");
  private static final Sql OWN = Sql.of("changes", "own_reactions");
  private static final Sql TO_MESSAGES = Sql.of("changes", "reactions_to_messages");
  private static final Sql OF_READER = Sql.of("changes", "reactions_of_reader");
  private static final Sql PINNED = Sql.of("changes", "pinned_messages");
  private static final Sql REACTORS = Sql.of("changes", "reactors");

  private final PostgresDatabase database;

  public PostgresChangeStore(PostgresDatabase database) {
    this.database = database;
  }

  @Override
  public List<Outcome> apply(List<Wanted> changes) {
    return changes.isEmpty()
        ? List.of()
        : database.transact(
            "change " + changes.size() + " messages",
            connection ->
                new ChangeBatch(connection, database.remoteInTransaction()).apply(changes));
  }

  @Override
  public ChangePage after(RoomId room, long rev, long minSeq, int limit) {
    List<RoomRow> rows =
        database.autocommit(
            "read changes of room " + room,
            connection -> {
              try (Query statement = AFTER.on(connection)) {
                statement.set("room_id", room.value());
                statement.set("rev", rev);
                statement.set("min_seq", minSeq);
                statement.set("limit", limit + 1);
                return statement.all(RoomRow::read);
              }
            });
    Remote remote = database.remote();
    return remote != null && remote.changes().reach(room) > rev
        ? remote.changes().after(room, rev, minSeq, limit)
        : ChangePage.first(RoomRow.messages(rows), limit, RoomRow.lastRev(rows));
  }

  @Override
  public List<OwnReaction> ownReactions(RoomId room, long afterRev, long toRev) {
    List<OwnReaction> here = ownReactionsHere(room, afterRev, toRev);
    Remote remote = database.remote();
    return remote == null
        ? here
        : Stream.concat(
                here.stream(), remote.changes().ownReactions(room, afterRev, toRev).stream())
            .distinct()
            .toList();
  }

  private List<OwnReaction> ownReactionsHere(RoomId room, long afterRev, long toRev) {
    return database.autocommit(
        "read who reacted in room " + room,
        connection -> {
          try (Query statement = OWN.on(connection)) {
            statement.set("room_id", room.value());
            statement.set("after_rev", afterRev);
            statement.set("to_rev", toRev);
            return statement.all(PostgresChangeStore::ownReaction);
          }
        });
  }

  @Override
  public List<OwnReaction> reactionsTo(RoomId room, List<Message> messages) {
    List<Message> reacted = reacted(messages);
    Remote remote = database.remote();
    if (remote != null) {
      return remote.reactions().own(places(reacted), Which.ALL).stream()
          .filter(OwnReaction::on)
          .toList();
    }
    return reacted.isEmpty()
        ? List.of()
        : database.autocommit(
            "read who reacted to messages of room " + room,
            connection -> {
              try (Query statement = TO_MESSAGES.on(connection)) {
                statement.set("room_id", room.value());
                statement.setLongs("seqs", reacted, Message::seq);
                return statement.all(PostgresChangeStore::ownReaction);
              }
            });
  }

  private static OwnReaction ownReaction(ResultSet row) throws SQLException {
    return new OwnReaction(
        row.getLong(1), row.getString(2), new UserId(row.getLong(3)), row.getBoolean(4));
  }

  private static List<Message> reacted(List<Message> messages) {
    return messages.stream().filter(m -> !m.revision().reactions().isEmpty()).toList();
  }

  private static List<MessagePlace> places(List<Message> messages) {
    return messages.stream().map(MessagePlace::of).toList();
  }

  @Override
  public List<Message> seenBy(UserId reader, List<Message> messages) {
    List<Message> reacted = reacted(messages);
    if (reacted.isEmpty()) {
      return messages;
    }
    Map<MessagePlace, Set<String>> own = reactionsOf(reader, reacted);
    return messages.stream()
        .map(m -> seen(m, own.getOrDefault(MessagePlace.of(m), Set.of())))
        .toList();
  }

  private Map<MessagePlace, Set<String>> reactionsOf(UserId reader, List<Message> messages) {
    Remote remote = database.remote();
    if (remote != null) {
      return remote.reactions().of(reader, places(messages));
    }
    Map<MessagePlace, Set<String>> own = new HashMap<>();
    database.autocommit(
        "read reactions of user " + reader,
        connection -> {
          try (Query statement = OF_READER.on(connection)) {
            statement.set("user_id", reader.value());
            statement.setLongs("room_ids", messages, m -> m.roomId().value());
            statement.setLongs("seqs", messages, Message::seq);
            return statement.all(
                row ->
                    own.computeIfAbsent(Rows.place(row), _ -> new HashSet<>())
                        .add(row.getString(3)));
          }
        });
    return own;
  }

  private static Message seen(Message message, Set<String> own) {
    List<Reaction> reactions = message.revision().reactions();
    return reactions.isEmpty()
        ? message
        : message.withReactions(
            reactions.stream().map(r -> r.withMine(own.contains(r.reaction()))).toList());
  }

  @Override
  public List<Message> pinned(RoomId room) {
    return database.autocommit(
        "read pinned messages of room " + room,
        connection -> {
          try (Query statement = PINNED.on(connection)) {
            statement.set("room_id", room.value());
            return statement.all(Rows::changedMessage);
          }
        });
  }

  private record Reactor(UserId user, long rev) {}

  @Override
  public Slice<UserId> reactors(
      RoomId room, long seq, String reaction, @Nullable String cursor, int limit) {
    long before = cursor == null ? Long.MAX_VALUE : rev(cursor);
    MessagePlace place = new MessagePlace(room, seq);
    List<Reactor> rows = reactorsHere(place, reaction, before, limit + 1);
    Remote remote = database.remote();
    if (rows.isEmpty() && remote != null) {
      rows =
          remote
              .reactions()
              .there(place)
              .map(all -> reactors(all, reaction, before))
              .orElseGet(
                  () ->
                      reactorsHere(
                          place, reaction, before,
                          limit + 1)); // moved back to the database in the meantime
    }
    boolean hasMore = rows.size() > limit;
    List<Reactor> page = hasMore ? rows.subList(0, limit) : rows;
    return new Slice<>(
        page.stream().map(Reactor::user).toList(),
        hasMore ? Long.toString(page.getLast().rev()) : null);
  }

  private List<Reactor> reactorsHere(MessagePlace place, String reaction, long before, int limit) {
    return database.autocommit(
        "read who reacted to a message",
        connection -> {
          try (Query statement = REACTORS.on(connection)) {
            statement.set("room_id", place.roomId().value());
            statement.set("seq", place.seq());
            statement.set("reaction", reaction);
            statement.set("before_rev", before);
            statement.set("limit", limit);
            return statement.all(row -> new Reactor(new UserId(row.getLong(1)), row.getLong(2)));
          }
        });
  }

  private static List<Reactor> reactors(List<GivenReaction> all, String reaction, long before) {
    return all.stream()
        .filter(given -> given.on() && given.reaction().equals(reaction) && given.rev() < before)
        .map(given -> new Reactor(given.userId(), given.rev()))
        .sorted(Comparator.comparingLong(Reactor::rev).reversed())
        .toList();
  }

  private static long rev(String cursor) {
    try {
      return Long.parseLong(cursor);
    } catch (NumberFormatException e) {
      throw new UnknownCursorException();
    }
  }
}
