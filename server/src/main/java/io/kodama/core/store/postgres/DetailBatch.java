package io.kodama.core.store.postgres;

import io.kodama.core.store.AppendOutcome.Stored;
import io.kodama.model.Draft;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.Replies;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores the details of a batch of messages: mentions, quotes, replies and files, and the resulting
 * thread updates. The required data is read in the round trip that inserts the messages, before the
 * insert. The details are written in a second round trip. Single use, on one connection.
 */
final class DetailBatch {

  /**
   * The reads, which run under the room locks. {@link #ask} binds their parameters and {@link
   * #read} consumes their results.
   */
  static final Sql QUESTIONS =
      Sql.together(
          Sql.of("changes", "lock_rooms"),
          Names.QUESTION,
          Sql.of("details", "answered_messages"),
          Sql.of("details", "room_ends"),
          FileBatch.QUESTION);

  private static final Sql WRITE =
      Sql.together(
          Sql.of("details", "write_details"),
          Sql.of("details", "write_replies"),
          Sql.of("details", "follow_threads"),
          Sql.of("changes", "write_revs"),
          Sql.of("messages", "commit"));

  /** A message that is quoted or replied to. */
  private record Answered(boolean deleted, Place thread) {}

  /** A follower of a thread. */
  private record Follower(Place thread, UserId user) {}

  /**
   * The details to write for one message.
   *
   * @param skipped null for a message that counts as unread
   * @param shownSeq null for a message in the room's main timeline
   */
  private record Row(Message message, @Nullable Long skipped, @Nullable Long shownSeq) {}

  private final Names names = new Names();
  private final FileBatch files = new FileBatch();
  private final Set<Place> answered = new HashSet<>();
  private final Set<RoomId> ending = new HashSet<>();
  private boolean hasButtons;

  private final Set<RoomId> detailed = new HashSet<>();
  private final Map<RoomId, Long> revs = new HashMap<>();
  private final Map<Place, Answered> known = new HashMap<>();
  private final Map<RoomId, RoomEnd> ends = new HashMap<>();
  private final Map<Place, UserId> beginners = new HashMap<>();
  private final Map<Place, Replies> replies = new HashMap<>();

  private final List<Row> rows = new ArrayList<>();
  private final Map<Place, Long> threadRevs = new LinkedHashMap<>();
  private final Map<Follower, Long> followers = new LinkedHashMap<>();

  DetailBatch(Collection<Draft> drafts) {
    for (Draft draft : drafts) {
      names.add(draft.roomId(), draft.userId(), draft.content());
      files.add(draft);
      hasButtons |= !draft.buttons().isEmpty();
      Placement placement = draft.placement();
      if (!placement.isPlain()) {
        addAnswered(draft.roomId(), placement.quoteSeq());
        addAnswered(draft.roomId(), placement.threadSeq());
        if (!placement.isCounted()) {
          ending.add(draft.roomId());
        }
      }
    }
  }

  private void addAnswered(RoomId room, @Nullable Long seq) {
    if (seq != null) {
      answered.add(new Place(room, seq));
    }
  }

  /** Returns whether all drafts are plain text. */
  boolean isEmpty() {
    return names.isEmpty()
        && answered.isEmpty()
        && ending.isEmpty()
        && files.isEmpty()
        && !hasButtons;
  }

  void ask(Query statement) throws SQLException {
    names.ask(statement);
    Place.set(statement, "answered_rooms", "answered_seqs", answered);
    statement.setLongs("ending_rooms", ending, RoomId::value);
    files.ask(statement);
  }

  void read(Query.Results results) throws SQLException {
    results.next(
        row -> {
          RoomId room = new RoomId(row.getLong(1));
          return revs.put(room, row.getLong(2)) == null && row.getBoolean(3) && detailed.add(room);
        });
    names.read(results);
    results.next(
        row -> {
          RoomId room = new RoomId(row.getLong(1));
          Place thread = new Place(room, row.getLong(4));
          Replies before = MessageDetails.replies(MessageDetails.numbers(row, 6));
          if (before != null) {
            replies.put(thread, before);
          }
          beginners.put(thread, new UserId(row.getLong(5)));
          return known.put(
              new Place(room, row.getLong(2)), new Answered(row.getBoolean(3), thread));
        });
    results.next(
        row -> ends.put(new RoomId(row.getLong(1)), new RoomEnd(row.getLong(2), row.getLong(3))));
    files.read(results);
  }

  /**
   * Returns the referenced messages that were not found, because they are not in the database or
   * are part of this batch.
   */
  Set<Place> unknown() {
    Set<Place> unknown = new HashSet<>(answered);
    unknown.removeAll(known.keySet());
    return unknown;
  }

  /**
   * Returns the messages of the batch that have details, and the root messages of their threads.
   */
  Set<Place> detailed() {
    Set<Place> places = new HashSet<>(threadRevs.keySet());
    rows.forEach(row -> places.add(Place.of(row.message())));
    return places;
  }

  /**
   * Adds the details to a stored message and records their effects. Must be called for every
   * message of the batch, in order within each room.
   *
   * @param draft the message as the sender submitted it
   */
  Stored complete(Message message, Draft draft) {
    Placement wanted = draft.placement();
    Placement placement = wanted.isPlain() ? wanted : found(message.roomId(), wanted);
    List<Mention> mentions = names.in(message.roomId(), message.userId(), message.content());
    Message whole =
        files.complete(
            message.with(placement, mentions).withButtons(draft.buttons()), draft.fileIds());
    if (!answered.isEmpty()) {
      noteAnswered(whole);
    }
    RoomEnd end = ends.get(message.roomId());
    if (end != null) {
      ends.put(message.roomId(), end.after(whole));
    }
    if (whole.isPlain()) {
      return new Stored(whole);
    }
    rows.add(
        new Row(
            whole,
            placement.isCounted() || end == null ? null : end.skipped() + 1,
            placement.isShown() || end == null ? null : end.shownSeq()));
    Long thread = placement.threadSeq();
    return new Stored(whole, thread == null ? 0 : answer(whole, thread));
  }

  /**
   * Records a message that later messages of the batch may reference, once its position is known.
   */
  private void noteAnswered(Message message) {
    Place place = new Place(message.roomId(), message.seq());
    if (answered.contains(place)) {
      Long thread = message.placement().threadSeq();
      known.put(
          place, new Answered(false, thread == null ? place : new Place(message.roomId(), thread)));
      if (thread == null) {
        beginners.put(place, message.userId());
      }
    }
  }

  /**
   * Drops the quote of a message that has been deleted. The thread of a deleted message continues.
   */
  private Placement found(RoomId room, Placement wanted) {
    Answered quoted =
        wanted.quoteSeq() == null ? null : known.get(new Place(room, wanted.quoteSeq()));
    Answered thread =
        wanted.threadSeq() == null ? null : known.get(new Place(room, wanted.threadSeq()));
    return new Placement(
        quoted == null || quoted.deleted() ? null : wanted.quoteSeq(),
        thread == null ? null : thread.thread().seq(),
        wanted.inRoom(),
        wanted.quiet());
  }

  /**
   * Adds a reply to its thread. A thread gets one new revision per batch, regardless of the number
   * of replies.
   */
  private long answer(Message answer, long threadSeq) {
    Place thread = new Place(answer.roomId(), threadSeq);
    Replies before = replies.get(thread);
    if (before == null) {
      followers.put(new Follower(thread, Objects.requireNonNull(beginners.get(thread))), threadSeq);
    }
    replies.put(thread, Replies.after(before, answer));
    followers.put(new Follower(thread, answer.userId()), answer.seq());
    return threadRevs.computeIfAbsent(thread, _ -> revs.merge(answer.roomId(), 1L, Long::sum));
  }

  /** Writes all details and commits the transaction. */
  void write(Connection connection) throws SQLException {
    files.write(connection);
    Set<RoomId> changed = new HashSet<>();
    rows.stream().map(row -> row.message().roomId()).forEach(changed::add);
    changed.removeAll(detailed);
    threadRevs.keySet().forEach(thread -> changed.add(thread.room()));
    if (rows.isEmpty()) {
      return;
    }
    try (Query statement = WRITE.on(connection)) {
      writeRows(statement);
      Place.set(statement, "thread_rooms", "thread_seqs", threadRevs.keySet());
      statement.setLongs("revs", threadRevs.values(), rev -> rev);
      statement.setTexts(
          "replies", threadRevs.keySet(), thread -> MessageDetails.write(replies.get(thread)));
      statement.setLongs("followers", followers.keySet(), f -> f.user().value());
      statement.setLongs("followed_rooms", followers.keySet(), f -> f.thread().room().value());
      statement.setLongs("followed_threads", followers.keySet(), f -> f.thread().seq());
      statement.setLongs("read_seqs", followers.values(), seq -> seq);
      statement.setLongs("changed_rooms", changed, RoomId::value);
      statement.setLongs("last_revs", changed, revs::get);
      statement.run();
    }
  }

  private void writeRows(Query statement) throws SQLException {
    statement.setLongs("room_ids", rows, row -> row.message().roomId().value());
    statement.setLongs("seqs", rows, row -> row.message().seq());
    statement.setLongs("quotes", rows, row -> row.message().placement().quoteSeq());
    statement.setLongs("threads", rows, row -> row.message().placement().threadSeq());
    statement.setFlags("in_rooms", rows, row -> row.message().placement().inRoom());
    statement.setFlags("quiet", rows, row -> row.message().placement().quiet());
    statement.setTexts("mentions", rows, row -> MessageDetails.write(row.message().mentions()));
    statement.setTexts("files", rows, row -> FileRow.write(row.message().files()));
    statement.setTexts("buttons", rows, row -> ButtonsJson.write(row.message().buttons()));
    statement.setLongs("skipped", rows, Row::skipped);
    statement.setLongs("shown_seqs", rows, Row::shownSeq);
  }
}
