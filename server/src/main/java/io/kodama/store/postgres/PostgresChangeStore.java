package io.kodama.store.postgres;

import io.kodama.message.Message;
import io.kodama.message.Reaction;
import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.store.ChangePage;
import io.kodama.store.ChangeStore;
import io.kodama.store.Slice;
import io.kodama.store.UnknownCursorException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Changes of messages on PostgreSQL. */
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
    long lastRev = RoomRow.lastRev(rows);
    List<Message> changed = RoomRow.messages(rows);
    boolean hasMore = changed.size() > limit;
    List<Message> page = hasMore ? changed.subList(0, limit) : changed;
    return new ChangePage(
        page, hasMore ? page.getLast().revision().rev() : lastRev, lastRev, hasMore);
  }

  @Override
  public List<OwnReaction> ownReactions(RoomId room, long afterRev, long toRev) {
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

  private record Place(long room, long seq) {}

  @Override
  public List<Message> seenBy(UserId reader, List<Message> messages) {
    List<Message> reacted = reacted(messages);
    if (reacted.isEmpty()) {
      return messages;
    }
    Map<Place, Set<String>> own = new HashMap<>();
    database.autocommit(
        "read reactions of user " + reader,
        connection -> {
          try (Query statement = OF_READER.on(connection)) {
            statement.set("user_id", reader.value());
            statement.setLongs("room_ids", reacted, m -> m.roomId().value());
            statement.setLongs("seqs", reacted, Message::seq);
            return statement.all(
                row ->
                    own.computeIfAbsent(
                            new Place(row.getLong(1), row.getLong(2)), _ -> new HashSet<>())
                        .add(row.getString(3)));
          }
        });
    return messages.stream()
        .map(m -> seen(m, own.getOrDefault(new Place(m.roomId().value(), m.seq()), Set.of())))
        .toList();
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
    List<Reactor> rows =
        database.autocommit(
            "read who reacted to a message",
            connection -> {
              try (Query statement = REACTORS.on(connection)) {
                statement.set("room_id", room.value());
                statement.set("seq", seq);
                statement.set("reaction", reaction);
                statement.set("before_rev", before);
                statement.set("limit", limit + 1);
                return statement.all(
                    row -> new Reactor(new UserId(row.getLong(1)), row.getLong(2)));
              }
            });
    boolean hasMore = rows.size() > limit;
    List<Reactor> page = hasMore ? rows.subList(0, limit) : rows;
    return new Slice<>(
        page.stream().map(Reactor::user).toList(),
        hasMore ? Long.toString(page.getLast().rev()) : null);
  }

  private static long rev(String cursor) {
    try {
      return Long.parseLong(cursor);
    } catch (NumberFormatException e) {
      throw new UnknownCursorException();
    }
  }
}
