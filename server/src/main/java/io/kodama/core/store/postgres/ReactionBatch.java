package io.kodama.core.store.postgres;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The reactions of a {@link ChangeBatch}. They share its two round trips. Single use. */
final class ReactionBatch {

  static final Sql READ = Sql.of("find_active_reactions");
  static final Sql WRITE = Sql.combine(Sql.of("upsert_reactions"), Sql.of("delete_reactions"));
  private static final Sql LIST_NEWEST_REACTORS = Sql.of("list_newest_reactors");

  private record Key(MessageRowKey position, UserId user, String reaction) {}

  /** A reaction that was added or removed, and its state before the batch. */
  private record Toggle(long rev, boolean on, boolean wasOn) {}

  private final Set<Key> activeReactions = new HashSet<>();
  private final Map<Key, Toggle> toggles = new LinkedHashMap<>();

  static void bindRead(Query statement, List<ChangeRequest> requests) {
    Set<Key> keys = new HashSet<>();
    for (ChangeRequest request : requests) {
      Key key = reactionKey(request);
      if (key != null) {
        keys.add(key);
      }
    }
    bindKeys(statement, keys);
  }

  void read(Query.Results results) throws SQLException {
    results.next(
        row ->
            activeReactions.add(
                new Key(
                    new MessageRowKey(new RoomId(row.getLong(1)), row.getLong(2)),
                    new UserId(row.getLong(3)),
                    row.getString(4))));
  }

  /** Returns true if the user currently has the reaction that a request refers to. */
  boolean isActive(ChangeRequest request) {
    Key key = reactionKey(request);
    return key != null && activeReactions.contains(key);
  }

  /** Records a request that has changed its message. */
  void record(ChangeRequest request, long rev) {
    Key key = reactionKey(request);
    if (key != null) {
      boolean added = activeReactions.add(key);
      if (!added) {
        activeReactions.remove(key);
      }
      Toggle earlier = toggles.get(key);
      toggles.put(key, new Toggle(rev, added, earlier == null ? !added : earlier.wasOn()));
    }
  }

  /** Refills a reaction's list of three users after one of them has removed it. */
  Message withRefilledReactors(Connection connection, Message message) throws SQLException {
    List<Reaction> reactions = new ArrayList<>(message.revision().reactions());
    for (int i = 0; i < reactions.size(); i++) {
      Reaction reaction = reactions.get(i);
      if (reaction.userIds().size() < Math.min(reaction.count(), Reaction.MAX_LISTED_USERS)) {
        reactions.set(i, refill(connection, MessageRowKey.of(message), reaction));
      }
    }
    return message.withReactions(List.copyOf(reactions));
  }

  private Reaction refill(Connection connection, MessageRowKey position, Reaction reaction)
      throws SQLException {
    Set<UserId> toggledUsers = new HashSet<>();
    toggles.keySet().stream()
        .filter(
            key -> key.position().equals(position) && key.reaction().equals(reaction.reaction()))
        .forEach(key -> toggledUsers.add(key.user()));
    List<UserId> users =
        new ArrayList<>(reaction.userIds().stream().filter(toggledUsers::contains).toList());
    users.addAll(
        LIST_NEWEST_REACTORS
            .on(connection)
            .set("room_id", position.room())
            .set("seq", position.seq())
            .set("reaction", reaction.reaction())
            .setLongs("except", toggledUsers, UserId::value)
            .set("limit", Reaction.MAX_LISTED_USERS - users.size())
            .all(row -> new UserId(row.getLong(1))));
    return new Reaction(reaction.reaction(), reaction.count(), List.copyOf(users));
  }

  void bindWrite(Query statement, Collection<Message> states) {
    List<MessageRowKey> deleted =
        states.stream().filter(Message::isDeleted).map(MessageRowKey::of).toList();
    bindKeys(statement, toggles.keySet());
    statement.setLongs("reacted_revs", toggles.values(), Toggle::rev);
    statement.setFlags("are_on", toggles.values(), Toggle::on);
    MessageRowKey.bind(statement, "deleted_rooms", "deleted_seqs", deleted);
  }

  void addEvents(MessageEventBatch events) {
    toggles.forEach(
        (key, toggle) -> {
          if (toggle.on() != toggle.wasOn()) {
            events.addReaction(key.position(), key.user(), key.reaction(), toggle.on());
          }
        });
  }

  private static @Nullable Key reactionKey(ChangeRequest request) {
    return request.change() instanceof Change.React react
        ? new Key(
            new MessageRowKey(request.roomId(), request.seq()), request.userId(), react.reaction())
        : null;
  }

  private static void bindKeys(Query statement, Collection<Key> keys) {
    statement.setLongs("reacted_rooms", keys, key -> key.position().room().value());
    statement.setLongs("reacted_seqs", keys, key -> key.position().seq());
    statement.setLongs("reacting_users", keys, key -> key.user().value());
    statement.setTexts("reactions", keys, Key::reaction);
  }
}
