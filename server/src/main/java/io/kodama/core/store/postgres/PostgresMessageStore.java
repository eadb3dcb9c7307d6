package io.kodama.core.store.postgres;

import io.kodama.core.store.AppendOutcome;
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
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnstorableException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The PostgreSQL implementation of {@link MessageStore}. */
public final class PostgresMessageStore implements MessageStore {

  private static final Sql COUNT_UNATTACHED_FILES = Sql.of("count_unattached_files");
  private static final Sql LIST_MESSAGES_AFTER = Sql.of("list_messages_after");
  private static final Sql LIST_MESSAGES_BEFORE = Sql.of("list_messages_before");
  private static final Sql FIND_FORWARD_ROOM = Sql.of("find_forward_room");
  private static final Sql INSERT_QUEUED_FORWARD = Sql.of("insert_queued_forward");
  private static final Sql IS_QUEUED_FORWARD = Sql.of("is_queued_forward");
  private static final Sql FIND_ROOM_HEADS = Sql.of("find_room_heads");
  private static final Sql FIND_STORED = Sql.of("find_stored");

  private final ChatDatabase database;
  private final LongSupplier ids;
  private final FilteredPageReader selected;

  /**
   * Creates the store.
   *
   * @param ids generates message IDs; if one repeats, the database rejects it and the batch is
   *     retried with new IDs
   */
  public PostgresMessageStore(ChatDatabase database, LongSupplier ids) {
    this.database = database;
    this.ids = ids;
    this.selected = new FilteredPageReader(database);
  }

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
    return remote == null
        ? database.transact(
            "append " + drafts.size() + " drafts",
            connection ->
                new AppendBatch(connection, ids, database.presence(), waitForLocks).append(drafts))
        : append(remote, drafts, waitForLocks);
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
    RemoteTier remote = database.remote();
    if (remote != null) {
      return new RemotePageReader(remote.reader()).readPage(room, range, limit, known);
    }
    return switch (range) {
      case PageRange.After(long after) -> pageAfter(room, after, Long.MAX_VALUE, limit, known);
      case PageRange.Before(long before) -> pageBefore(room, before, limit, known);
      case PageRange.Between(long after, long before) ->
          pageAfter(room, after, Math.max(1, before) - 1, limit, known);
      case PageRange.Newest() -> pageBefore(room, Long.MAX_VALUE, limit, known);
    };
  }

  @Override
  public MessagePage readPage(
      RoomId room, MessageSelection selection, PageRange range, int limit, RoomHead known) {
    return selected.readPage(room, selection, range, limit, known);
  }

  /** Messages from one snapshot, with the room's latest revision in that snapshot. */
  private record Snapshot(List<Message> messages, long rev) {}

  /**
   * Because {@code seq} has no gaps, the expected row count shows whether a standby has caught up.
   */
  private MessagePage pageAfter(RoomId room, long seq, long upTo, int limit, RoomHead known) {
    long after = Math.max(0, seq);
    long length = Math.min(limit + 1L, upTo - after);
    if (length <= 0) {
      return new MessagePage(List.of(), false, known.rev());
    }
    long expectedRows = Math.min(length, known.seq() - after);
    Snapshot snapshot =
        read(
            LIST_MESSAGES_AFTER,
            room,
            after,
            (int) length,
            known,
            rows -> rows.size() >= expectedRows);
    return toPage(snapshot, limit, false);
  }

  private MessagePage pageBefore(RoomId room, long seq, int limit, RoomHead known) {
    long first = Math.min(seq - 1, known.seq());
    Snapshot snapshot =
        read(
            LIST_MESSAGES_BEFORE,
            room,
            seq,
            limit + 1,
            known,
            rows -> first <= 0 || (!rows.isEmpty() && rows.getFirst().seq() >= first));
    return toPage(snapshot, limit, true);
  }

  /** Drops the extra row that was read to detect a next page, and reverses descending rows. */
  private static MessagePage toPage(Snapshot snapshot, int limit, boolean descending) {
    List<Message> rows = snapshot.messages();
    boolean hasMore = rows.size() > limit;
    List<Message> page = new ArrayList<>(hasMore ? rows.subList(0, limit) : rows);
    if (descending) {
      Collections.reverse(page);
    }
    return new MessagePage(page, hasMore, snapshot.rev());
  }

  @Override
  public List<Message> readRange(RoomId room, long fromSeq, long toSeq, int limit) {
    long from = Math.max(1, fromSeq);
    long length = Math.min(limit, toSeq - from + 1);
    RemoteTier remote = database.remote();
    if (remote != null && length > 0) {
      return remote
          .reader()
          .read(List.of(MessageRange.Request.first(room, from - 1, toSeq, limit)))
          .getFirst()
          .messages();
    }
    return length <= 0
        ? List.of()
        : database
            .autocommit(
                "read messages of room " + room,
                rangeQuery(LIST_MESSAGES_AFTER, room, from - 1, (int) length))
            .messages();
  }

  private Snapshot read(
      Sql sql,
      RoomId room,
      long seq,
      int limit,
      RoomHead known,
      Predicate<List<Message>> isNewEnough) {
    return database.read(
        "read history of room " + room,
        rangeQuery(sql, room, seq, limit),
        snapshot -> snapshot.rev() >= known.rev() && isNewEnough.test(snapshot.messages()));
  }

  private static Work<Snapshot> rangeQuery(Sql sql, RoomId room, long seq, int limit) {
    return connection -> {
      List<RoomMessageRow> rows =
          sql.on(connection)
              .set("room_id", room)
              .set("seq", seq)
              .set("limit", limit)
              .all(RoomMessageRow::read);
      return new Snapshot(RoomMessageRow.messages(rows), RoomMessageRow.lastRev(rows));
    };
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
