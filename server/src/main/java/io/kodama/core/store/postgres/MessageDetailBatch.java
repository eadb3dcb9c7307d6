package io.kodama.core.store.postgres;

import io.kodama.core.presence.OnlineFilter;
import io.kodama.core.store.AppendOutcome.Stored;
import io.kodama.core.store.MessageTransition;
import io.kodama.core.store.RoomTail;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.columns.MessageDetailsCodec;
import io.kodama.model.Attachment;
import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.ImportedState;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the details of a batch of messages: mentions, quotes, replies and files, and the resulting
 * thread updates. The required data is read in the round trip that inserts the messages, before the
 * insert. The details are written in a second round trip. Single use, on one connection.
 */
final class MessageDetailBatch {

  /**
   * The reads, which run under the room locks. {@link #bind} binds their parameters and {@link
   * #read} consumes their results.
   */
  static final Sql READ =
      Sql.combine(
          Sql.of(ChangeBatch.class, "lock_rooms"),
          MentionResolver.RESOLVE_MENTIONS,
          Sql.of("find_reply_targets"),
          Sql.of("find_room_tails"),
          AttachmentBatch.LOCK_UNATTACHED_FILES);

  private static final Sql WRITE =
      Sql.combine(
          Sql.of("follow_threads"),
          MessageDetailRow.INSERT,
          Sql.of("upsert_thread_summaries"),
          Sql.of(ChangeBatch.class, "update_room_revs"),
          Sql.of(ChangeBatch.class, "commit"));

  /**
   * In a managed room of up to this many members, each member follows every thread, because an
   * embedded chat has no other way to show that a reply has arrived. A larger room is a community
   * rather than a conversation.
   */
  private static final int MAX_IMPLICIT_FOLLOWERS = 100;

  /** A message that is quoted or replied to. */
  private record ReplyTarget(boolean deleted, MessageRowKey thread) {}

  /** A follower of a thread. */
  private record ThreadFollower(MessageRowKey thread, UserId user) {}

  private final MentionResolver mentionResolver;
  private final AttachmentBatch files = new AttachmentBatch();
  private final ImportedDetailBatch imported = new ImportedDetailBatch();
  private final Set<MessageRowKey> referenced = new HashSet<>();
  private final Set<RoomId> roomsNeedingTail = new HashSet<>();
  private boolean hasOtherDetails;

  private final Set<RoomId> roomsWithDetails = new HashSet<>();
  private final Map<RoomId, Long> revs = new HashMap<>();
  private final Map<MessageRowKey, ReplyTarget> replyTargets = new HashMap<>();
  private final Map<RoomId, RoomTail> ends = new HashMap<>();
  private final Map<RoomId, List<UserId>> implicitFollowersByRoom = new HashMap<>();
  private final Map<MessageRowKey, UserId> rootAuthors = new HashMap<>();
  private final Map<MessageRowKey, ThreadSummary> replies = new HashMap<>();
  private final Map<MessageRowKey, Set<UserId>> followersByThread = new HashMap<>();

  private final List<MessageDetailRow> rows = new ArrayList<>();
  private final List<MessageTransition> tracked = new ArrayList<>(0);
  private final Map<MessageRowKey, Long> threadRevs = new LinkedHashMap<>();
  private final Map<ThreadFollower, Long> followers = new LinkedHashMap<>();
  private final Set<ThreadFollower> implicitFollowers = new HashSet<>();

  MessageDetailBatch(Collection<Draft> drafts, OnlineFilter presence) {
    mentionResolver = new MentionResolver(presence);
    for (Draft draft : drafts) {
      mentionResolver.add(draft.roomId(), draft.userId(), draft.extras().ownText(draft.content()));
      files.add(draft);
      hasOtherDetails |= !draft.buttons().isEmpty() || !draft.extras().isEmpty();
      hasOtherDetails |= draft.importedState() != null && !draft.importedState().isEmpty();
      Placement placement = draft.placement();
      if (!placement.isPlain()) {
        addReferenced(draft.roomId(), placement.quoteSeq());
        addReferenced(draft.roomId(), placement.threadSeq());
        if (!placement.countsAsUnread()) {
          roomsNeedingTail.add(draft.roomId());
        }
      }
    }
  }

  private void addReferenced(RoomId room, @Nullable Long seq) {
    if (seq != null) {
      referenced.add(new MessageRowKey(room, seq));
    }
  }

  /** Returns whether all drafts are plain text. */
  boolean isEmpty() {
    return mentionResolver.isEmpty()
        && referenced.isEmpty()
        && roomsNeedingTail.isEmpty()
        && files.isEmpty()
        && !hasOtherDetails;
  }

  void bind(Query statement) {
    mentionResolver.bind(statement);
    MessageRowKey.bind(statement, "answered_rooms", "answered_seqs", referenced);
    statement.setLongs("ending_rooms", roomsNeedingTail, RoomId::value);
    statement.set("max_implicit_followers", MAX_IMPLICIT_FOLLOWERS);
    files.bind(statement);
  }

  void read(Query.Results results) throws SQLException {
    results.next(
        row -> {
          RoomId room = new RoomId(row.getLong(1));
          return revs.put(room, row.getLong(2)) == null
              && row.getBoolean(3)
              && roomsWithDetails.add(room);
        });
    mentionResolver.read(results);
    results.next(
        row -> {
          RoomId room = new RoomId(row.getLong(1));
          MessageRowKey thread = new MessageRowKey(room, row.getLong(4));
          ThreadSummary before =
              MessageDetailsCodec.decodeReplies(MessageDetailsCodec.readLongArray(row, 6));
          if (before != null) {
            replies.put(thread, before);
          }
          rootAuthors.put(thread, new UserId(row.getLong(5)));
          for (Long follower : (Long[]) row.getArray(7).getArray()) {
            addFollower(thread, new UserId(follower));
          }
          return replyTargets.put(
              new MessageRowKey(room, row.getLong(2)), new ReplyTarget(row.getBoolean(3), thread));
        });
    results.next(
        row -> {
          RoomId room = new RoomId(row.getLong(1));
          implicitFollowersByRoom.put(
              room, Arrays.stream((Long[]) row.getArray(4).getArray()).map(UserId::new).toList());
          return ends.put(room, new RoomTail(row.getLong(2), row.getLong(3)));
        });
    files.read(results);
  }

  /**
   * Returns the referenced messages that were not found, because they are not in the database or
   * are part of this batch.
   */
  Set<MessageRowKey> missingReferences() {
    Set<MessageRowKey> unknown = new HashSet<>(referenced);
    unknown.removeAll(replyTargets.keySet());
    return unknown;
  }

  /**
   * Returns the messages of the batch that have details, and the root messages of their threads.
   */
  Set<MessageRowKey> detailedPositions() {
    Set<MessageRowKey> positions = new HashSet<>(threadRevs.keySet());
    positions.addAll(imported.positions());
    rows.forEach(row -> positions.add(MessageRowKey.of(row.message())));
    return positions;
  }

  /**
   * Adds the details to a stored message and records their effects. Must be called for every
   * message of the batch, in order within each room.
   *
   * @param draft the message as the sender submitted it
   * @param ids generates the IDs of forwarded files
   */
  Stored complete(Connection connection, Message message, Draft draft, LongSupplier ids)
      throws SQLException {
    MessageExtras extras = copyForwardedFiles(connection, draft.extras(), message, ids);
    String text = extras.ownText(message.content());
    Placement requested = draft.placement();
    Placement placement =
        requested.isPlain() ? requested : resolvePlacement(message.roomId(), requested);
    List<Mention> mentions = mentionResolver.resolve(message.roomId(), message.userId(), text);
    Message completed =
        files.complete(
            mentionResolver
                .withGroupMentions(message.with(extras), text)
                .with(placement, mentions)
                .withButtons(draft.buttons()),
            draft.fileIds());
    ImportedState state = draft.importedState();
    if (state != null) {
      completed = ImportedDetailBatch.restore(completed, requested.quoteSeq(), state);
    }
    if (MessageTransition.isTracked(completed)) {
      tracked.add(
          new MessageTransition(
              null, completed, message.userId(), message.timestamp(), draft.imported()));
    }
    if (state != null) {
      completed = imported.applyChanges(completed, state, () -> nextRev(message.roomId()));
    }
    if (!referenced.isEmpty()) {
      recordReplyTarget(completed, draft.imported());
    }
    RoomTail end = ends.get(message.roomId());
    if (end != null) {
      ends.put(message.roomId(), end.after(completed));
    }
    if (completed.isPlain()) {
      return new Stored(completed);
    }
    MessageDetailRow row =
        new MessageDetailRow(
            completed,
            placement.countsAsUnread() || end == null ? null : end.skipped() + 1,
            placement.isShownInRoom() || end == null ? null : end.shownSeq());
    if (draft.imported()) {
      imported.add(row);
    } else {
      rows.add(row);
    }
    Long thread = placement.threadSeq();
    long rev = thread == null ? 0 : addReply(completed, thread, draft.keepsThreadUnread());
    if (thread != null && !placement.countsAsUnread() && !placement.quiet() && !draft.imported()) {
      addImplicitFollowers(completed, thread);
    }
    return new Stored(completed, rev, threadFollowers(completed));
  }

  private static MessageExtras copyForwardedFiles(
      Connection connection, MessageExtras extras, Message target, LongSupplier ids)
      throws SQLException {
    MessageExtras.Forwarded forwarded = extras.forwarded();
    if (forwarded == null) {
      return extras;
    }
    List<FileId> sources = forwarded.files().stream().map(Attachment::fileId).toList();
    return extras.withForwarded(
        forwarded.withFiles(FileCopies.copy(connection, sources, target, ids)));
  }

  /**
   * Returns the room members who follow the thread of a reply that is part of this batch. Returns
   * an empty set for any other message. For a large thread, it can include former members.
   */
  Set<UserId> threadFollowers(Message message) {
    Long thread = message.placement().threadSeq();
    return thread == null
        ? Set.of()
        : Set.copyOf(
            followersByThread.getOrDefault(new MessageRowKey(message.roomId(), thread), Set.of()));
  }

  private void addFollower(MessageRowKey thread, UserId user) {
    followersByThread.computeIfAbsent(thread, _ -> new HashSet<>()).add(user);
  }

  /**
   * Records a message that later messages of the batch may reference, once its position is known.
   */
  private void recordReplyTarget(Message message, boolean isImported) {
    MessageRowKey position = new MessageRowKey(message.roomId(), message.seq());
    if (referenced.contains(position)) {
      Long thread = message.placement().threadSeq();
      replyTargets.put(
          position,
          new ReplyTarget(
              false, thread == null ? position : new MessageRowKey(message.roomId(), thread)));
      if (thread == null) {
        rootAuthors.put(position, message.userId());
        addFollower(position, message.userId());
        if (isImported) {
          imported.addRoot(message);
        }
      }
    }
  }

  /**
   * Drops the quote of a message that has been deleted. The thread of a deleted message continues.
   */
  private Placement resolvePlacement(RoomId room, Placement requested) {
    ReplyTarget quoted =
        requested.quoteSeq() == null
            ? null
            : replyTargets.get(new MessageRowKey(room, requested.quoteSeq()));
    ReplyTarget thread =
        requested.threadSeq() == null
            ? null
            : replyTargets.get(new MessageRowKey(room, requested.threadSeq()));
    return new Placement(
        quoted == null || quoted.deleted() ? null : requested.quoteSeq(),
        thread == null ? null : thread.thread().seq(),
        requested.inRoom(),
        requested.quiet());
  }

  /**
   * Adds a reply to its thread. A thread gets one new revision per batch, regardless of the number
   * of replies.
   */
  private long addReply(Message reply, long threadSeq, boolean keepsUnread) {
    MessageRowKey thread = new MessageRowKey(reply.roomId(), threadSeq);
    ThreadSummary before = replies.get(thread);
    if (before == null) {
      followers.put(
          new ThreadFollower(thread, Objects.requireNonNull(rootAuthors.get(thread))), threadSeq);
    }
    replies.put(thread, ThreadSummary.withReply(before, reply));
    if (!keepsUnread) {
      ThreadFollower author = new ThreadFollower(thread, reply.userId());
      followers.put(author, reply.seq());
      implicitFollowers.remove(author);
    }
    addFollower(thread, reply.userId());
    return threadRevs.computeIfAbsent(thread, _ -> nextRev(reply.roomId()));
  }

  private long nextRev(RoomId room) {
    return revs.merge(room, 1L, Long::sum);
  }

  /** Makes the room's implicit followers follow a thread from this reply on. */
  private void addImplicitFollowers(Message reply, long threadSeq) {
    MessageRowKey thread = new MessageRowKey(reply.roomId(), threadSeq);
    for (UserId member : implicitFollowersByRoom.getOrDefault(reply.roomId(), List.of())) {
      ThreadFollower follower = new ThreadFollower(thread, member);
      if (followers.putIfAbsent(follower, reply.seq() - 1) == null) {
        implicitFollowers.add(follower);
      }
      addFollower(thread, member);
    }
  }

  /** Writes all details and commits the transaction. */
  void write(Connection connection) throws SQLException {
    if (!tracked.isEmpty()) {
      new StoreEvent.MessagesChanged(tracked).publish(connection);
    }
    files.write(connection);
    mentionResolver.writeGroupRecipients(connection);
    Set<RoomId> changed = new HashSet<>();
    rows.stream().map(row -> row.message().roomId()).forEach(changed::add);
    changed.removeAll(roomsWithDetails);
    threadRevs.keySet().forEach(thread -> changed.add(thread.room()));
    imported.positions().forEach(position -> changed.add(position.room()));
    if (!imported.positions().isEmpty()) {
      writeImported(connection);
    } else if (rows.isEmpty()) {
      return;
    }
    Query statement = WRITE.on(connection);
    MessageDetailRow.bind(statement, rows);
    MessageRowKey.bind(statement, "thread_rooms", "thread_seqs", threadRevs.keySet());
    statement.setLongs("revs", threadRevs.values(), rev -> rev);
    statement.setTexts(
        "replies", threadRevs.keySet(), thread -> MessageDetailsCodec.write(replies.get(thread)));
    statement.setLongs("followers", followers.keySet(), f -> f.user().value());
    statement.setLongs("followed_rooms", followers.keySet(), f -> f.thread().room().value());
    statement.setLongs("followed_threads", followers.keySet(), f -> f.thread().seq());
    statement.setLongs("read_seqs", followers.values(), seq -> seq);
    statement.setLongs(
        "reply_times",
        followers.keySet(),
        f -> Objects.requireNonNull(replies.get(f.thread())).lastAt().toEpochMilli());
    statement.setFlags("implicit", followers.keySet(), implicitFollowers::contains);
    statement.setLongs("changed_rooms", changed, RoomId::value);
    statement.setLongs("last_revs", changed, revs::get);
    statement.run();
  }

  /** Leaves the long threads, and those that started before this batch, to {@link #WRITE}. */
  private void writeImported(Connection connection) throws SQLException {
    threadRevs
        .entrySet()
        .removeIf(
            thread ->
                imported.takeThread(
                    thread.getKey(),
                    Objects.requireNonNull(replies.get(thread.getKey())),
                    thread.getValue()));
    followers.keySet().removeIf(f -> imported.takeFollower(f.thread(), f.user()));
    imported.write(connection);
  }
}
