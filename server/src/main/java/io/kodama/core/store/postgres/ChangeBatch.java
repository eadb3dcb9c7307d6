package io.kodama.core.store.postgres;

import io.kodama.core.store.ChangeRules;
import io.kodama.core.store.ChangeRules.Verdict;
import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.ChangeStore.Outcome;
import io.kodama.core.store.ChangeStore.Refusal;
import io.kodama.core.store.ChangeStore.Wanted;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.Replies;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies message changes in one transaction. One round trip locks the rooms and reads the
 * messages, and another writes the results. In between, each change is evaluated as if it ran
 * alone. Single use, on one connection.
 */
public final class ChangeBatch {

  private static final Sql AT = Sql.of("messages", "messages_at");

  private static final Sql READ =
      Sql.together(
          Sql.of("changes", "lock_rooms"),
          AT,
          Sql.of("changes", "reactions_to_change"),
          Sql.of("changes", "count_pins"),
          Names.QUESTION);

  private static final Sql WRITE =
      Sql.together(
          Sql.of("changes", "write_revs"),
          Sql.of("changes", "write_changes"),
          Sql.of("changes", "write_texts"),
          Sql.of("changes", "write_reactions"),
          Sql.of("changes", "forget_reactions"),
          Sql.of("messages", "commit"));

  private static final Sql NEWEST_ANSWERS = Sql.of("details", "newest_answers");

  /** The number of newest replies that are scanned for recent authors. */
  private static final int ANSWERS = 200;

  private record Answer(long seq, UserId user, Instant at) {}

  private static final Sql NEWEST_REACTORS = Sql.of("changes", "newest_reactors");

  private record Own(Place place, UserId user, String reaction) {}

  /** A reaction that was added or removed. */
  private record Turned(long rev, boolean on) {}

  private final Connection connection;
  private final @Nullable Remote remote;
  private final Map<RoomId, Long> revs = new HashMap<>();
  private final Map<Place, Message> messages = new HashMap<>();
  private final Map<RoomId, Integer> pins = new HashMap<>();
  private Names names = new Names();
  private final Set<Own> standing = new HashSet<>();

  private final Set<RoomId> changedRooms = new HashSet<>();
  private final Map<Place, Message> changed = new LinkedHashMap<>();
  private final Set<Place> rewritten = new HashSet<>();
  private final Map<Own, Turned> turned = new LinkedHashMap<>();

  /** The deleted replies of each thread. */
  private final Map<Place, Set<Long>> shrunk = new HashMap<>();

  /**
   * Creates a batch.
   *
   * @param remote null if all messages are in the database
   */
  public ChangeBatch(Connection connection, @Nullable Remote remote) {
    this.connection = connection;
    this.remote = remote;
  }

  public List<Outcome> apply(List<Wanted> all) throws SQLException {
    Set<Place> missing = read(all);
    if (remote != null && remote.arrivals().bringIn(connection, missing)) {
      read(all);
    }
    readThreads(all);
    List<Outcome> outcomes = new ArrayList<>(all.size());
    for (Wanted wanted : all) {
      outcomes.add(apply(wanted));
    }
    if (!changed.isEmpty()) {
      nameReactors();
      nameAnswerers();
      write();
    }
    return outcomes.stream().map(this::asStored).toList();
  }

  /**
   * Returns the stored state for the outcome's {@code rev}, so that one revision never has two
   * states.
   */
  private Outcome asStored(Outcome outcome) {
    if (outcome instanceof Outcome.Done(Message message)) {
      Message stored = changed.get(Place.of(message));
      if (stored != null && stored.revision().rev() == message.revision().rev()) {
        return new Outcome.Done(stored);
      }
    }
    return outcome;
  }

  private Outcome apply(Wanted wanted) {
    Place place = new Place(wanted.roomId(), wanted.seq());
    Message message = messages.get(place);
    if (message == null) {
      return new Outcome.Refused(Refusal.NO_MESSAGE);
    }
    Own own = own(wanted);
    boolean reacted = own != null && standing.contains(own);
    int pinned = pins.getOrDefault(wanted.roomId(), 0);
    String content = wanted.change().content();
    List<Mention> mentions =
        content == null ? List.of() : names.in(wanted.roomId(), wanted.userId(), content);
    return switch (ChangeRules.judge(message, wanted, mentions, reacted, pinned)) {
      case Verdict.Stays() -> new Outcome.Done(message);
      case Verdict.Refused(Refusal refusal) -> new Outcome.Refused(refusal);
      case Verdict.ChangedSince() -> new Outcome.ChangedSince(message);
      case Verdict.Becomes _ when namesTooMany(wanted) ->
          new Outcome.Refused(Refusal.NAMES_TOO_MANY);
      case Verdict.Becomes(Message next) -> {
        if (next.isDeleted()) {
          takeFromThread(next);
        }
        long rev = revs.merge(wanted.roomId(), 1L, Long::sum);
        Message state = next.withRev(rev);
        note(message, state);
        if (own != null) {
          turned.put(own, new Turned(rev, !reacted));
          if (!standing.remove(own)) {
            standing.add(own);
          }
        }
        yield new Outcome.Done(state);
      }
    };
  }

  private boolean namesTooMany(Wanted wanted) {
    String content = wanted.change().content();
    return content != null && names.exceed(wanted.roomId(), wanted.userId(), content);
  }

  /**
   * Deleting a reply also changes the thread's root message. The root gets the earlier {@code rev},
   * so a client that has reached the deletion has seen both changes.
   */
  private void takeFromThread(Message answer) {
    Long threadSeq = answer.placement().threadSeq();
    Message thread = threadSeq == null ? null : messages.get(new Place(answer.roomId(), threadSeq));
    if (thread == null) {
      return;
    }
    Replies replies = thread.revision().replies();
    if (replies != null) {
      long rev = revs.merge(answer.roomId(), 1L, Long::sum);
      note(thread, thread.withReplies(replies.less()).withRev(rev));
      shrunk.computeIfAbsent(Place.of(thread), _ -> new HashSet<>()).add(answer.seq());
    }
  }

  private static @Nullable Own own(Wanted wanted) {
    return wanted.change() instanceof Change.React react
        ? new Own(new Place(wanted.roomId(), wanted.seq()), wanted.userId(), react.reaction())
        : null;
  }

  private void note(Message before, Message after) {
    Place place = new Place(after.roomId(), after.seq());
    messages.put(place, after);
    changed.put(place, after);
    changedRooms.add(after.roomId());
    if (!before.content().equals(after.content())
        || !before.messageType().equals(after.messageType())) {
      rewritten.add(place);
    }
    boolean was = before.revision().pinnedAt() != null;
    boolean is = after.revision().pinnedAt() != null;
    if (was != is) {
      pins.merge(after.roomId(), is ? 1 : -1, Integer::sum);
    }
  }

  /** Locks and reads the messages. Returns the positions that have no message in the database. */
  private Set<Place> read(List<Wanted> all) throws SQLException {
    names = new Names();
    Set<RoomId> rooms = new HashSet<>();
    Set<RoomId> pinnedRooms = new HashSet<>();
    Set<Place> places = new HashSet<>();
    Set<Own> own = new HashSet<>();
    for (Wanted wanted : all) {
      rooms.add(wanted.roomId());
      places.add(new Place(wanted.roomId(), wanted.seq()));
      if (wanted.change() instanceof Change.Pin) {
        pinnedRooms.add(wanted.roomId());
      }
      Own reaction = own(wanted);
      if (reaction != null) {
        own.add(reaction);
      }
      String content = wanted.change().content();
      if (content != null) {
        names.add(wanted.roomId(), wanted.userId(), content);
      }
    }
    try (Query statement = READ.on(connection)) {
      statement.setLongs("locked_rooms", rooms, RoomId::value);
      statement.setLongs("pinned_rooms", pinnedRooms, RoomId::value);
      Place.set(statement, "room_ids", "seqs", places);
      setOwn(statement, own);
      names.ask(statement);
      Query.Results results = statement.results();
      results.next(row -> revs.put(new RoomId(row.getLong(1)), row.getLong(2)));
      results.next(Rows::changedMessage).forEach(m -> messages.put(Place.of(m), m));
      results.next(
          row ->
              standing.add(
                  new Own(
                      new Place(new RoomId(row.getLong(1)), row.getLong(2)),
                      new UserId(row.getLong(3)),
                      row.getString(4))));
      results.next(row -> pins.put(new RoomId(row.getLong(1)), row.getInt(2)));
      names.read(results);
    }
    places.removeAll(messages.keySet());
    return places;
  }

  /** Reads the root messages of the threads that may lose a reply. */
  private void readThreads(List<Wanted> all) throws SQLException {
    Set<Place> threads = new HashSet<>();
    for (Wanted wanted : all) {
      Message message = messages.get(new Place(wanted.roomId(), wanted.seq()));
      Long thread = message == null ? null : message.placement().threadSeq();
      if (thread != null && wanted.change() instanceof Change.Delete) {
        threads.add(new Place(wanted.roomId(), thread));
      }
    }
    threads.removeAll(messages.keySet());
    if (!threads.isEmpty()) {
      if (remote != null) {
        remote.arrivals().bringIn(connection, threads);
      }
      try (Query statement = AT.on(connection)) {
        Place.set(statement, "room_ids", "seqs", threads);
        statement.all(Rows::changedMessage).forEach(m -> messages.put(Place.of(m), m));
      }
    }
  }

  /** Recomputes the latest reply and recent authors of the threads that lost replies. */
  private void nameAnswerers() throws SQLException {
    for (Map.Entry<Place, Set<Long>> entry : shrunk.entrySet()) {
      Message thread = Objects.requireNonNull(changed.get(entry.getKey()));
      Replies replies = thread.revision().replies();
      if (replies != null) {
        changed.put(
            entry.getKey(),
            thread.withReplies(newestAnswers(entry.getKey(), entry.getValue(), replies.count())));
      }
    }
  }

  /** Refills a reaction's list of three users after one of them removed the reaction. */
  private void nameReactors() throws SQLException {
    for (Map.Entry<Place, Message> entry : changed.entrySet()) {
      List<Reaction> reactions = new ArrayList<>(entry.getValue().revision().reactions());
      for (int i = 0; i < reactions.size(); i++) {
        Reaction reaction = reactions.get(i);
        if (reaction.userIds().size() < Math.min(reaction.count(), Reaction.NAMED)) {
          reactions.set(i, named(entry.getKey(), reaction));
        }
      }
      entry.setValue(entry.getValue().withReactions(List.copyOf(reactions)));
    }
  }

  private Reaction named(Place place, Reaction reaction) throws SQLException {
    Set<UserId> moved = new HashSet<>();
    turned.keySet().stream()
        .filter(own -> own.place().equals(place) && own.reaction().equals(reaction.reaction()))
        .forEach(own -> moved.add(own.user()));
    List<UserId> users =
        new ArrayList<>(reaction.userIds().stream().filter(moved::contains).toList());
    try (Query statement = NEWEST_REACTORS.on(connection)) {
      statement.set("room_id", place.room().value());
      statement.set("seq", place.seq());
      statement.set("reaction", reaction.reaction());
      statement.setLongs("except", moved, UserId::value);
      statement.set("limit", Reaction.NAMED - users.size());
      users.addAll(statement.all(row -> new UserId(row.getLong(1))));
    }
    return new Reaction(reaction.reaction(), reaction.count(), List.copyOf(users));
  }

  /**
   * Returns a thread's summary from its newest replies.
   *
   * @param except the replies that this transaction deletes
   * @param count the number of remaining replies
   */
  private Replies newestAnswers(Place thread, Set<Long> except, long count) throws SQLException {
    try (Query statement = NEWEST_ANSWERS.on(connection)) {
      statement.set("room_id", thread.room().value());
      statement.set("thread_seq", thread.seq());
      statement.setLongs("except", except, seq -> seq);
      statement.set("limit", ANSWERS);
      List<Answer> newest =
          statement.all(
              row ->
                  new Answer(
                      row.getLong(1), new UserId(row.getLong(2)), SqlValues.instant(row, 3)));
      return new Replies(
          count,
          newest.getFirst().seq(),
          newest.getFirst().at(),
          newest.stream().map(Answer::user).distinct().limit(Replies.NAMED).toList());
    }
  }

  private void write() throws SQLException {
    Collection<Message> states = changed.values();
    List<Place> deleted = states.stream().filter(Message::isDeleted).map(Place::of).toList();
    try (Query statement = WRITE.on(connection)) {
      statement.setLongs("changed_rooms", changedRooms, RoomId::value);
      statement.setLongs("last_revs", changedRooms, revs::get);
      Place.set(statement, "room_ids", "seqs", changed.keySet());
      statement.setLongs("revs", states, m -> m.revision().rev());
      statement.setTimes("edited", states, m -> m.revision().editedAt());
      statement.setTimes("pinned", states, m -> m.revision().pinnedAt());
      statement.setFlags("deleted", states, Message::isDeleted);
      statement.setTexts("summaries", states, m -> ReactionsJson.write(m.revision().reactions()));
      statement.setLongs("quotes", states, m -> m.placement().quoteSeq());
      statement.setFlags("quiet", states, m -> m.placement().quiet());
      statement.setTexts("mentions", states, m -> MessageDetails.write(m.mentions()));
      statement.setTexts("replies", states, m -> MessageDetails.write(m.revision().replies()));
      statement.setTexts("buttons", states, m -> ButtonsJson.write(m.buttons()));
      Place.set(statement, "text_rooms", "text_seqs", rewritten);
      statement.setTexts("types", rewritten, text(Message::messageType));
      statement.setTexts("contents", rewritten, text(Message::content));
      setOwn(statement, turned.keySet());
      statement.setLongs("reacted_revs", turned.values(), Turned::rev);
      statement.setFlags("are_on", turned.values(), Turned::on);
      Place.set(statement, "deleted_rooms", "deleted_seqs", deleted);
      statement.run();
    }
  }

  private Function<Place, String> text(Function<Message, String> part) {
    return place -> part.apply(messages.get(place));
  }

  private static void setOwn(Query statement, Collection<Own> own) throws SQLException {
    statement.setLongs("reacted_rooms", own, o -> o.place().room().value());
    statement.setLongs("reacted_seqs", own, o -> o.place().seq());
    statement.setLongs("reacting_users", own, o -> o.user().value());
    statement.setTexts("reactions", own, Own::reaction);
  }
}
