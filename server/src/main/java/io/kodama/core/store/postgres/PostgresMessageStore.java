package io.kodama.core.store.postgres;

import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageKey;
import io.kodama.model.MessageText;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnstorableException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The PostgreSQL implementation of {@link MessageStore}.
 *
 * @param ids generates message IDs; if one repeats, the database rejects it and the batch is
 *     retried with new IDs
 */
public record PostgresMessageStore(ChatDatabase database, LongSupplier ids)
    implements MessageStore {

  private static final Sql COUNT_UNATTACHED_FILES = Sql.of("count_unattached_files");
  private static final Sql COUNT_ASSIGNABLE = Sql.of("count_assignable_members");
  private static final Sql FIND_FORWARD_ROOM = Sql.of("find_forward_room");
  private static final Sql INSERT_QUEUED_FORWARD = Sql.of("insert_queued_forward");
  private static final Sql IS_QUEUED_FORWARD = Sql.of("is_queued_forward");
  private static final Sql FIND_ROOM_HEADS = Sql.of("find_room_heads");
  private static final Sql FIND_STORED = Sql.of("find_stored");

  @Override
  public List<AppendOutcome> append(List<Draft> drafts) {
    return append(drafts, true);
  }

  @Override
  public List<AppendOutcome> appendUnlessLocked(List<Draft> drafts) {
    return append(drafts, false);
  }

  private List<AppendOutcome> append(List<Draft> drafts, boolean waitForLocks) {
    if (drafts.isEmpty()) {
      return List.of();
    }
    drafts.forEach(PostgresMessageStore::requireValidText);
    RemoteTier remote = database.remote();
    if (remote != null) {
      return append(remote, drafts, waitForLocks);
    }
    if (drafts.size() == 1) {
      Optional<Message> stored = new SingleAppend(database, ids).tryAppend(drafts.getFirst());
      if (stored.isPresent()) {
        return List.of(new AppendOutcome.Stored(stored.get()));
      }
    }
    return database.transact(
        "append " + drafts.size() + " drafts",
        connection ->
            new AppendBatch(connection, ids, database.presence(), waitForLocks).append(drafts));
  }

  /**
   * Appends in one transaction, or in several while the external store is slow. If one of them
   * fails, the earlier ones remain committed, and a retry of the batch reports their messages as
   * duplicates.
   */
  private List<AppendOutcome> append(RemoteTier remote, List<Draft> drafts, boolean waitForLocks) {
    List<AppendOutcome> outcomes = new ArrayList<>(drafts.size());
    int batchSize = Math.min(drafts.size(), remote.batchSizer().current());
    while (outcomes.size() < drafts.size()) {
      int from = outcomes.size();
      int to = Math.min(drafts.size(), from + batchSize);
      outcomes.addAll(appendBatch(remote, drafts.subList(from, to), waitForLocks));
    }
    remote.batchSizer().recordSuccess(batchSize);
    return outcomes;
  }

  private List<AppendOutcome> appendBatch(
      RemoteTier remote, List<Draft> drafts, boolean waitForLocks) {
    Set<RoomId> written = new HashSet<>();
    boolean isCommitted = false;
    try {
      List<AppendOutcome> outcomes =
          database.transact(
              "append " + drafts.size() + " drafts",
              connection ->
                  new RemoteAppendBatch(
                          connection, remote.withDeadline(), ids, waitForLocks, written::addAll)
                      .append(drafts));
      isCommitted = true;
      return outcomes;
    } catch (StoreUnavailableException e) {
      boolean wasBlockedByLock =
          !waitForLocks && written.isEmpty(); // blocked by a room lock, not by the external store
      if (!wasBlockedByLock) {
        remote.batchSizer().recordFailure(drafts.size());
      }
      throw e;
    } finally {
      if (!isCommitted) {
        remote.roomsWithUncommittedWrites().addAll(written);
      }
    }
  }

  /**
   * Validates a draft. The driver would silently store an unpaired surrogate as a question mark.
   */
  private static void requireValidText(Draft draft) {
    MessageText.Check check = MessageText.checkLong(draft.content());
    boolean isValid =
        check == MessageText.Check.OK
            || (check == MessageText.Check.EMPTY && !draft.fileIds().isEmpty());
    if (!isValid || !MessageText.isValidType(draft.messageType())) {
      throw new UnstorableException(
          "content or type of draft " + draft.clientId() + " cannot be stored",
          new IllegalArgumentException(check.name()));
    }
  }

  @Override
  public MessagePage readPage(RoomId room, PageRange range, int limit, RoomHead known) {
    return readPage(room, null, range, limit, known, MessageFields.CLIENT);
  }

  @Override
  public MessagePage readPage(
      RoomId room,
      @Nullable MessageSelection selection,
      PageRange range,
      int limit,
      RoomHead known,
      MessageFields fields) {
    return ReadBudget.fit(
        limit,
        size ->
            selection == null
                ? new PageReader(database, fields).readPage(room, range, size, known)
                : new FilteredPageReader(database, fields)
                    .readPage(room, selection, range, size, known));
  }

  @Override
  public List<Message> readRange(RoomId room, long fromSeq, long toSeq, int limit) {
    return ReadBudget.fit(
        limit,
        size -> new PageReader(database, MessageFields.ALL).readRange(room, fromSeq, toSeq, size));
  }

  @Override
  public Map<RoomId, RoomHead> findHeads(Collection<RoomId> rooms) {
    if (rooms.isEmpty()) {
      return Map.of();
    }
    return database
        .query(FIND_ROOM_HEADS)
        .setLongs("room_ids", rooms, RoomId::value)
        .toMap(
            row -> new RoomId(row.getLong(1)), row -> new RoomHead(row.getLong(2), row.getLong(3)));
  }

  @Override
  public Set<MessageKey> findStoredKeys(Collection<MessageKey> keys) {
    return findStored(keys).stream().map(MessageKey::of).collect(Collectors.toSet());
  }

  @Override
  public List<Message> findStored(Collection<MessageKey> keys) {
    Set<MessageKey> missing = new HashSet<>(keys);
    List<Message> found = new ArrayList<>(findLocal(missing));
    RemoteTier remote = database.remote();
    if (remote == null || found.size() == missing.size()) {
      return found;
    }
    found.forEach(message -> missing.remove(MessageKey.of(message)));
    Map<RoomId, Long> ends = new HashMap<>();
    findHeads(missing.stream().map(MessageKey::roomId).collect(Collectors.toSet()))
        .forEach((room, head) -> ends.put(room, head.seq()));
    found.addAll(remote.reader().find(missing, ends));
    found.forEach(message -> missing.remove(MessageKey.of(message)));
    // A message may have moved back from the external store since the first lookup.
    found.addAll(findLocal(missing));
    return found;
  }

  private List<Message> findLocal(Set<MessageKey> keys) {
    if (keys.isEmpty()) {
      return List.of();
    }
    return database
        .query(FIND_STORED)
        .setLongs("room_ids", keys, key -> key.roomId().value())
        .setLongs("user_ids", keys, key -> key.userId().value())
        .setUuids("client_ids", keys, MessageKey::clientId)
        .all(Rows::messageWithDetails);
  }

  @Override
  public boolean exceedsMentionLimit(RoomId room, UserId author, String content) {
    MentionResolver resolver = new MentionResolver(database.presence());
    resolver.add(room, author, content);
    return !resolver.isEmpty()
        && database.autocommit(
            "resolve mentions",
            connection -> {
              Query statement = MentionResolver.RESOLVE_MENTIONS.on(connection);
              resolver.bind(statement);
              statement.results(resolver::read);
              return resolver.exceedsMentionLimit(room, author, content);
            });
  }

  @Override
  public boolean areFilesAttachable(RoomId room, UserId sender, List<FileId> files, Instant since) {
    return database
            .query(COUNT_UNATTACHED_FILES)
            .set("room_id", room)
            .set("user_id", sender)
            .setLongs("file_ids", files, FileId::value)
            .set("since", since)
            .one(row -> row.getLong(1))
            .orElse(0L)
        == files.size();
  }

  @Override
  public boolean areAssignable(RoomId room, List<UserId> users) {
    return database
            .query(COUNT_ASSIGNABLE)
            .set("room_id", room)
            .setLongs("user_ids", users, UserId::value)
            .single(row -> row.getLong(1))
        == users.size();
  }

  @Override
  public Optional<MessageExtras.Forwarded> readForForward(UserId reader, RoomId room, long seq) {
    return database
        .query(FIND_FORWARD_ROOM)
        .set("room_id", room)
        .set("user_id", reader)
        .set("seq", seq)
        .one(row -> row.getBoolean(1))
        .flatMap(
            isChannel ->
                readRange(room, seq, seq, 1).stream()
                    .filter(source -> MessageText.isText(source.typeWithText()))
                    .map(source -> MessageExtras.Forwarded.of(source, isChannel))
                    .findFirst());
  }

  @Override
  public void recordQueuedForward(MessageKey forward, List<FileId> sourceFiles) {
    database
        .write(INSERT_QUEUED_FORWARD)
        .set("room_id", forward.roomId())
        .set("user_id", forward.userId())
        .set("client_id", forward.clientId().toString())
        .setLongs("file_ids", sourceFiles, FileId::value)
        .update();
  }

  @Override
  public boolean isQueuedForward(MessageKey message) {
    return database
        .query(IS_QUEUED_FORWARD)
        .set("room_id", message.roomId())
        .set("user_id", message.userId())
        .set("client_id", message.clientId().toString())
        .single(row -> row.getBoolean(1));
  }
}
