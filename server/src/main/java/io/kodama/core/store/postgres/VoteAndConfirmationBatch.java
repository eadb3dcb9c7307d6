package io.kodama.core.store.postgres;

import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.model.Message;
import io.kodama.model.Poll;
import io.kodama.model.Reaction;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The votes and confirmations of a {@link ChangeBatch}. They share its two round trips. Single use.
 */
final class VoteAndConfirmationBatch {
  static final Sql READ = Sql.of("find_responses");
  static final Sql WRITE = Sql.of("upsert_responses");
  private static final Sql LIST_NEWEST_VOTERS = Sql.of("list_newest_voters");

  private record Key(MessageRowKey position, UserId user, String kind) {
    static Key of(ChangeRequest request, Change.Response response) {
      return new Key(
          new MessageRowKey(request.roomId(), request.seq()), request.userId(), response.kind());
    }
  }

  private record Update(int choices, long rev) {}

  private final Map<Key, Integer> choices = new HashMap<>();

  /** Ascending by {@code rev}. */
  private final LinkedHashMap<Key, Update> updates = new LinkedHashMap<>();

  void add(ChangeRequest request) {
    if (request.change() instanceof Change.Response response) {
      choices.put(Key.of(request, response), 0);
    }
  }

  boolean isEmpty() {
    return choices.isEmpty();
  }

  void bindRead(Query statement) {
    bindKeys(statement, choices.keySet());
  }

  void read(Query.Results results) throws SQLException {
    results
        .next(
            row ->
                Map.entry(
                    new Key(
                        new MessageRowKey(new RoomId(row.getLong(1)), row.getLong(2)),
                        new UserId(row.getLong(3)),
                        row.getString(4)),
                    row.getInt(5)))
        .forEach(entry -> choices.put(entry.getKey(), entry.getValue()));
  }

  /** Returns the choices that a request replaces. */
  int currentChoices(ChangeRequest request) {
    return request.change() instanceof Change.Response response
        ? choices.getOrDefault(Key.of(request, response), 0)
        : 0;
  }

  /** Records a request that has changed its message. */
  void record(ChangeRequest request, Message state) {
    if (request.change() instanceof Change.Response response) {
      Key key = Key.of(request, response);
      choices.put(key, response.choices());
      updates.putLast(key, new Update(response.choices(), state.revision().rev()));
    } else if (state.isDeleted()) {
      updates.keySet().removeIf(key -> key.position().equals(MessageRowKey.of(state)));
    }
  }

  /** Refills an option's list of three voters after one of them has withdrawn. */
  Message withRefilledVoters(Connection connection, Message message) throws SQLException {
    Poll poll = message.extras().poll();
    if (poll == null || poll.anonymous() || updates.isEmpty()) {
      return message;
    }
    for (int i = 0; i < poll.options().size(); i++) {
      Poll.Option option = poll.options().get(i);
      if (option.userIds().size() < Math.min(option.count(), Reaction.MAX_LISTED_USERS)) {
        poll = poll.withVoters(i, newestVoters(connection, MessageRowKey.of(message), i));
      }
    }
    return message.with(message.extras().withPoll(poll));
  }

  private List<UserId> newestVoters(Connection connection, MessageRowKey position, int option)
      throws SQLException {
    List<UserId> updated = new ArrayList<>();
    List<UserId> voters = new ArrayList<>();
    updates
        .reversed()
        .forEach(
            (key, update) -> {
              if (key.position().equals(position) && key.kind().equals(OwnReaction.VOTE)) {
                updated.add(key.user());
                if (Poll.isChosen(update.choices(), option)) {
                  voters.add(key.user());
                }
              }
            });
    voters.addAll(
        LIST_NEWEST_VOTERS
            .on(connection)
            .set("room_id", position.room())
            .set("seq", position.seq())
            .set("choice", 1 << option)
            .setLongs("except", updated, UserId::value)
            .set("limit", Reaction.MAX_LISTED_USERS)
            .all(row -> new UserId(row.getLong(1))));
    return voters.stream().limit(Reaction.MAX_LISTED_USERS).toList();
  }

  void bindWrite(Query statement) {
    bindKeys(statement, updates.keySet());
    statement.setLongs("response_choices", updates.values(), update -> (long) update.choices());
    statement.setLongs("response_revs", updates.values(), Update::rev);
  }

  private static void bindKeys(Query statement, Collection<Key> keys) {
    statement.setLongs("response_rooms", keys, key -> key.position().room().value());
    statement.setLongs("response_seqs", keys, key -> key.position().seq());
    statement.setLongs("response_users", keys, key -> key.user().value());
    statement.setTexts("response_kinds", keys, Key::kind);
  }
}
