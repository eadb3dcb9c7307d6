package io.kodama.core.store.postgres;

import io.kodama.core.presence.OnlineFilter;
import io.kodama.core.store.ButtonsJson;
import io.kodama.core.store.MessageChangeRules;
import io.kodama.core.store.MessageChangeRules.StoredResponse;
import io.kodama.core.store.MessageChangeRules.Verdict;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.core.store.MessageExtrasJson;
import io.kodama.core.store.MessageTransition;
import io.kodama.core.store.ReactionsJson;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.columns.AttachmentColumns;
import io.kodama.core.store.postgres.columns.MessageDetailsCodec;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies message changes in one transaction. One round trip locks the rooms and reads the
 * messages, and another writes the results. In between, each change is evaluated as if it ran
 * alone. Single use, on one connection.
 */
public final class ChangeBatch {

  private static final Sql FIND_MESSAGES_AT = Sql.of("find_messages_at");
  private static final Sql READ_MESSAGES = Sql.combine(Sql.of("lock_rooms"), FIND_MESSAGES_AT);
  private static final Sql WRITE_MESSAGES =
      Sql.combine(Sql.of("update_room_revs"), Sql.of("upsert_changes"));
  private static final Sql UPDATE_FILES = Sql.of("update_files");
  private static final Sql COMMIT = Sql.of("commit");
  private static final Sql READ =
      Sql.combine(
          READ_MESSAGES,
          ReactionBatch.READ,
          Sql.of("count_pins"),
          MentionResolver.RESOLVE_MENTIONS);
  private static final Sql WRITE =
      Sql.combine(
          WRITE_MESSAGES,
          Sql.of("update_contents"),
          ReactionBatch.WRITE,
          MessageEventBatch.WRITE,
          COMMIT);

  // A batch runs the statements for votes and confirmations, those for other changes, or both.
  private static final Sql READ_RESPONSES =
      Sql.combine(READ_MESSAGES, VoteAndConfirmationBatch.READ);
  private static final Sql WRITE_RESPONSES =
      Sql.combine(VoteAndConfirmationBatch.WRITE, WRITE_MESSAGES, COMMIT);
  private static final Sql READ_BOTH = Sql.combine(READ, VoteAndConfirmationBatch.READ);
  private static final Sql WRITE_BOTH = Sql.combine(VoteAndConfirmationBatch.WRITE, WRITE);

  private final Connection connection;
  private final @Nullable RemoteTier remote;
  private final Map<RoomId, Long> revs = new HashMap<>();
  private final Map<MessageRowKey, Message> messages = new HashMap<>();
  private final Map<RoomId, Integer> pins = new HashMap<>();
  private final MentionResolver mentionResolver;
  private final VoteAndConfirmationBatch responses = new VoteAndConfirmationBatch();
  private final ReactionBatch reactions = new ReactionBatch();
  private final DeletedReplies deletedReplies = new DeletedReplies();
  private final List<MessageTransition> transitions = new ArrayList<>(0);
  private boolean onlyResponses;

  private final Set<RoomId> changedRooms = new HashSet<>();
  private final Map<MessageRowKey, Message> changed = new LinkedHashMap<>();
  private final Map<MessageRowKey, Message> originals = new HashMap<>();
  private final Map<MessageRowKey, UserId> pinningUsers = new HashMap<>();
  private final Set<MessageRowKey> rewritten = new HashSet<>();
  private final Set<MessageRowKey> withUpdatedFiles = new HashSet<>();

  /** The encoded files of the messages whose blocks have gained or lost one. */
  private final Map<MessageRowKey, String> newFiles = new HashMap<>();

  /**
   * Creates a batch without edits.
   *
   * @param remote null if all messages are in the database
   */
  ChangeBatch(Connection connection, @Nullable RemoteTier remote) {
    this(connection, remote, OnlineFilter.NONE);
  }

  ChangeBatch(Connection connection, @Nullable RemoteTier remote, OnlineFilter presence) {
    this.mentionResolver = new MentionResolver(presence);
    this.connection = connection;
    this.remote = remote;
  }

  public List<Outcome> apply(List<ChangeRequest> requests) throws SQLException {
    return apply(requests, null);
  }

  /** If anything changes, also runs the work for each request's message before the commit. */
  List<Outcome> apply(
      List<ChangeRequest> requests, @Nullable Function<Message, Database.Work<?>> work)
      throws SQLException {
    requests.forEach(responses::add);
    onlyResponses =
        !responses.isEmpty()
            && requests.stream().allMatch(request -> request.change() instanceof Change.Response);
    Set<MessageRowKey> missing = read(requests);
    if (remote != null && remote.loader().loadMissing(connection, missing)) {
      read(requests);
    }
    readThreads(requests);
    List<Outcome> outcomes = new ArrayList<>(requests.size());
    for (ChangeRequest request : requests) {
      outcomes.add(apply(request));
    }
    if (!changed.isEmpty()) {
      for (Outcome outcome : outcomes) {
        if (work != null && outcome instanceof Outcome.Done(Message message)) {
          work.apply(message).run(connection);
        }
      }
      if (!transitions.isEmpty()) {
        new StoreEvent.MessagesChanged(transitions).publish(connection);
      }
      refreshSummaries();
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
      Message stored = changed.get(MessageRowKey.of(message));
      if (stored != null && stored.revision().rev() == message.revision().rev()) {
        return new Outcome.Done(stored);
      }
    }
    return outcome;
  }

  private Outcome apply(ChangeRequest request) throws SQLException {
    MessageRowKey position = new MessageRowKey(request.roomId(), request.seq());
    Message message = messages.get(position);
    if (message == null
        || (request.expectedId() != null && !request.expectedId().equals(message.messageId()))) {
      return new Outcome.Rejected(RejectionReason.NO_MESSAGE);
    }
    boolean reacted = reactions.isActive(request);
    int pinned = pins.getOrDefault(request.roomId(), 0);
    String newContent = request.change().contentFor(message);
    String content = newContent == null ? null : message.extras().ownText(newContent);
    StoredResponse response = responses.current(request);
    List<Mention> mentions =
        content == null
            ? List.of()
            : mentionResolver.resolveEdit(message, request.userId(), content);
    return switch (MessageChangeRules.evaluate(
        message, request, mentions, reacted, response, pinned)) {
      case Verdict.Unchanged() -> new Outcome.Done(message);
      case Verdict.Rejected(RejectionReason reason) -> new Outcome.Rejected(reason);
      case Verdict.Conflict() -> new Outcome.Conflict(message);
      case Verdict.Changed _ when exceedsMentionLimit(message, request) ->
          new Outcome.Rejected(RejectionReason.NAMES_TOO_MANY);
      case Verdict.Changed(Message next) -> {
        if (next.isDeleted()) {
          removeFromThread(next);
        }
        long rev = revs.merge(request.roomId(), 1L, Long::sum);
        Message state = BlockAttachments.update(connection, message, next).withRev(rev);
        if (!state.files().equals(next.files())) {
          newFiles.put(
              position, Objects.requireNonNullElse(AttachmentColumns.write(state.files()), "[]"));
        }
        if (content != null) {
          state = mentionResolver.withGroupMentions(state, content, request.mayAddMentions());
          state = MessageChangeRules.withStreamEnded(state, request.change());
        }
        recordChange(message, state);
        if (MessageTransition.isTracked(message) || MessageTransition.isTracked(state)) {
          transitions.add(new MessageTransition(message, state, request.userId(), request.now()));
        }
        if (request.change() instanceof Change.Pin) {
          pinningUsers.put(position, request.userId());
        } else if (request.change() instanceof Change.UpdateFile) {
          withUpdatedFiles.add(position);
        }
        responses.record(request, state);
        reactions.record(request, rev);
        yield new Outcome.Done(state);
      }
    };
  }

  private boolean exceedsMentionLimit(Message before, ChangeRequest request) {
    String content = request.change().contentFor(before);
    return content != null
        && mentionResolver.exceedsMentionLimit(before, request.userId(), content);
  }

  /**
   * Deleting a reply also changes the thread's root message. The root gets the earlier {@code rev},
   * so a client that has reached the deletion has seen both changes.
   */
  private void removeFromThread(Message reply) {
    Long threadSeq = reply.placement().threadSeq();
    Message thread =
        threadSeq == null ? null : messages.get(new MessageRowKey(reply.roomId(), threadSeq));
    if (thread == null) {
      return;
    }
    ThreadSummary replies = thread.revision().replies();
    if (replies != null) {
      long rev = revs.merge(reply.roomId(), 1L, Long::sum);
      recordChange(thread, thread.withReplies(replies.withOneFewer()).withRev(rev));
      deletedReplies.add(thread, reply);
    }
  }

  private void recordChange(Message before, Message after) {
    MessageRowKey position = new MessageRowKey(after.roomId(), after.seq());
    messages.put(position, after);
    changed.put(position, after);
    originals.putIfAbsent(position, before);
    changedRooms.add(after.roomId());
    if (!before.content().equals(after.content())
        || !before.messageType().equals(after.messageType())) {
      rewritten.add(position);
    }
    boolean wasPinned = before.revision().pinnedAt() != null;
    boolean isPinned = after.revision().pinnedAt() != null;
    if (wasPinned != isPinned) {
      pins.merge(after.roomId(), isPinned ? 1 : -1, Integer::sum);
    }
  }

  /** Locks and reads the messages. Returns the positions that have no message in the database. */
  private Set<MessageRowKey> read(List<ChangeRequest> requests) throws SQLException {
    Set<RoomId> rooms = new HashSet<>();
    Set<RoomId> pinnedRooms = new HashSet<>();
    Set<MessageRowKey> positions = new HashSet<>();
    for (ChangeRequest request : requests) {
      rooms.add(request.roomId());
      positions.add(new MessageRowKey(request.roomId(), request.seq()));
      if (request.change() instanceof Change.Pin) {
        pinnedRooms.add(request.roomId());
      }
      String content = request.change().content();
      if (content != null) {
        mentionResolver.add(request.roomId(), request.userId(), content);
      }
    }
    Query statement =
        (onlyResponses ? READ_RESPONSES : responses.isEmpty() ? READ : READ_BOTH)
            .on(connection)
            .setLongs("locked_rooms", rooms, RoomId::value);
    MessageRowKey.bind(statement, "room_ids", "seqs", positions);
    if (!onlyResponses) {
      statement.setLongs("pinned_rooms", pinnedRooms, RoomId::value);
      ReactionBatch.bindRead(statement, requests);
      mentionResolver.bind(statement);
    }
    if (!responses.isEmpty()) {
      responses.bindRead(statement);
    }
    statement.results(
        results -> {
          results.next(row -> revs.put(new RoomId(row.getLong(1)), row.getLong(2)));
          results.next(Rows::messageWithDetails).forEach(m -> messages.put(MessageRowKey.of(m), m));
          if (!onlyResponses) {
            reactions.read(results);
            results.next(row -> pins.put(new RoomId(row.getLong(1)), row.getInt(2)));
            mentionResolver.read(results);
          }
          if (!responses.isEmpty()) {
            responses.read(results);
          }
        });
    positions.removeAll(messages.keySet());
    return positions;
  }

  /** Reads the root messages of the threads that may lose a reply. */
  private void readThreads(List<ChangeRequest> requests) throws SQLException {
    Set<MessageRowKey> threads = new HashSet<>();
    for (ChangeRequest request : requests) {
      Message message = messages.get(new MessageRowKey(request.roomId(), request.seq()));
      Long thread = message == null ? null : message.placement().threadSeq();
      boolean deletes =
          request.change() instanceof Change.Delete || request.change() instanceof Change.Erase;
      if (thread != null && deletes) {
        threads.add(new MessageRowKey(request.roomId(), thread));
      }
    }
    threads.removeAll(messages.keySet());
    if (!threads.isEmpty()) {
      if (remote != null) {
        remote.loader().loadMissing(connection, threads);
      }
      MessageRowKey.bind(FIND_MESSAGES_AT.on(connection), "room_ids", "seqs", threads)
          .all(Rows::messageWithDetails)
          .forEach(m -> messages.put(MessageRowKey.of(m), m));
    }
  }

  /** Recomputes the summaries from which a reaction, a vote or a reply was removed. */
  private void refreshSummaries() throws SQLException {
    for (Map.Entry<MessageRowKey, Message> entry : changed.entrySet()) {
      Message message = reactions.withRefilledReactors(connection, entry.getValue());
      message = responses.withRefilledVoters(connection, message);
      entry.setValue(deletedReplies.withRefreshedSummary(connection, message));
    }
  }

  private void write() throws SQLException {
    if (!withUpdatedFiles.isEmpty()) {
      MessageRowKey.bind(UPDATE_FILES.on(connection), "room_ids", "seqs", withUpdatedFiles)
          .setTexts(
              "files",
              withUpdatedFiles.stream().map(changed::get).toList(),
              m -> AttachmentColumns.write(m.files()))
          .run();
    }
    mentionResolver.writeGroupRecipients(connection);
    LinkPreviewQueue.add(
        connection,
        rewritten.stream().map(changed::get).filter(LinkPreviewQueue::needsJobAfterEdit).toList());
    Collection<Message> states = changed.values();
    Query statement =
        (onlyResponses ? WRITE_RESPONSES : responses.isEmpty() ? WRITE : WRITE_BOTH)
            .on(connection)
            .setLongs("changed_rooms", changedRooms, RoomId::value)
            .setLongs("last_revs", changedRooms, revs::get);
    MessageRowKey.bind(statement, "room_ids", "seqs", changed.keySet());
    statement.setLongs("revs", states, m -> m.revision().rev());
    statement.setTimes("edited", states, m -> m.revision().editedAt());
    statement.setTimes("pinned", states, m -> m.revision().pinnedAt());
    statement.setFlags("deleted", states, Message::isDeleted);
    statement.setTexts("summaries", states, m -> ReactionsJson.write(m.revision().reactions()));
    statement.setLongs("quotes", states, m -> m.placement().quoteSeq());
    statement.setFlags("quiet", states, m -> m.placement().quiet());
    statement.setTexts("mentions", states, m -> MessageDetailsCodec.write(m.mentions()));
    statement.setTexts("replies", states, m -> MessageDetailsCodec.write(m.revision().replies()));
    statement.setTexts("files", changed.keySet(), newFiles::get);
    statement.setTexts("buttons", states, m -> ButtonsJson.write(m.buttons()));
    statement.setTexts("extras", states, m -> MessageExtrasJson.write(m.extras()));
    if (!responses.isEmpty()) {
      responses.bindWrite(statement);
    }
    if (!onlyResponses) {
      MessageRowKey.bind(statement, "text_rooms", "text_seqs", rewritten);
      statement.setTexts("types", rewritten, text(Message::messageType));
      statement.setTexts("contents", rewritten, text(Message::content));
      reactions.bindWrite(statement, states);
      netEvents().bind(statement);
    }
    statement.run();
  }

  private MessageEventBatch netEvents() {
    MessageEventBatch events = new MessageEventBatch();
    changed.forEach(
        (position, after) ->
            events.addChange(
                Objects.requireNonNull(originals.get(position)),
                after,
                pinningUsers.get(position)));
    reactions.addEvents(events);
    return events;
  }

  private Function<MessageRowKey, String> text(Function<Message, String> part) {
    return position -> part.apply(messages.get(position));
  }
}
