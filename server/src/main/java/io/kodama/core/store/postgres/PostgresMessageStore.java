package io.kodama.core.store.postgres;

import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.Selection;
import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.MessageText;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnstorableException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The PostgreSQL implementation of {@link MessageStore}. */
public final class PostgresMessageStore implements MessageStore {

  private static final Sql WAITING_FILES = Sql.of("files", "waiting_files");
  private static final Sql AFTER = Sql.of("messages", "messages_after");
  private static final Sql BEFORE = Sql.of("messages", "messages_before");
  private static final Sql HEADS = Sql.of("messages", "room_heads");
  private static final Sql STORED = Sql.of("messages", "stored_messages");

  private final PostgresDatabase database;
  private final LongSupplier ids;
  private final SelectedPages selected;

  /**
   * Creates the store.
   *
   * @param ids generates message IDs; if one repeats, the database rejects it and the batch is
   *     retried with new IDs
   */
  public PostgresMessageStore(PostgresDatabase database, LongSupplier ids) {
    this.database = database;
    this.ids = ids;
    this.selected = new SelectedPages(database);
  }

  @Override
  public List<AppendOutcome> append(List<Draft> drafts) {
    return append(drafts, true);
  }

  @Override
  public List<AppendOutcome> appendUnlessHeld(List<Draft> drafts) {
    return append(drafts, false);
  }

  private List<AppendOutcome> append(List<Draft> drafts, boolean waits) {
    if (drafts.isEmpty()) {
      return List.of();
    }
    drafts.forEach(PostgresMessageStore::requireText);
    Remote remote = database.remote();
    return remote == null
        ? database.transact(
            "append " + drafts.size() + " drafts",
            connection -> new AppendBatch(connection, ids, waits).append(drafts))
        : append(remote, drafts, waits);
  }

  /**
   * Appends in one transaction, or in several while the external store is slow. If one of them
   * fails, the earlier ones remain committed, and a retry of the batch reports their messages as
   * duplicates.
   */
  private List<AppendOutcome> append(Remote remote, List<Draft> drafts, boolean waits) {
    List<AppendOutcome> outcomes = new ArrayList<>(drafts.size());
    int atOnce = Math.min(drafts.size(), remote.pace().most());
    while (outcomes.size() < drafts.size()) {
      int from = outcomes.size();
      int to = Math.min(drafts.size(), from + atOnce);
      outcomes.addAll(appendAtOnce(remote, drafts.subList(from, to), waits));
    }
    remote.pace().succeeded(atOnce);
    return outcomes;
  }

  private List<AppendOutcome> appendAtOnce(Remote remote, List<Draft> drafts, boolean waits) {
    Set<RoomId> written = new HashSet<>();
    boolean isCommitted = false;
    try {
      List<AppendOutcome> outcomes =
          database.transact(
              "append " + drafts.size() + " drafts",
              connection ->
                  new RemoteAppend(connection, remote.hurried(), ids, waits, written::addAll)
                      .append(drafts));
      isCommitted = true;
      return outcomes;
    } catch (StoreUnavailableException e) {
      boolean wasHeldUp =
          !waits && written.isEmpty(); // blocked by a room lock, not by the external store
      if (!wasHeldUp) {
        remote.pace().failed(drafts.size());
      }
      throw e;
    } finally {
      if (!isCommitted) {
        remote.unsettled().addAll(written);
      }
    }
  }

  /**
   * Validates a draft. The driver would silently store an unpaired surrogate as a question mark.
   */
  private static void requireText(Draft draft) {
    MessageText.Check check = MessageText.check(draft.messageType(), draft.content());
    boolean isGood =
        check == MessageText.Check.OK
            || (check == MessageText.Check.EMPTY && !draft.fileIds().isEmpty());
    if (!isGood || !MessageText.isType(draft.messageType())) {
      throw new UnstorableException(
          "content or type of draft " + draft.clientId() + " cannot be stored",
          new IllegalArgumentException(check.name()));
    }
  }

  @Override
  public MessagePage page(RoomId room, PageRange range, int limit, RoomHead known) {
    Remote remote = database.remote();
    if (remote != null) {
      return new RemotePages(remote.rows()).page(room, range, limit, known);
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
  public MessagePage page(
      RoomId room, Selection selection, PageRange range, int limit, RoomHead known) {
    return selected.page(room, selection, range, limit, known);
  }

  /** Messages from one snapshot, with the room's latest revision in that snapshot. */
  private record Run(List<Message> messages, long rev) {}

  /**
   * Because {@code seq} has no gaps, the expected row count shows whether a standby has caught up.
   */
  private MessagePage pageAfter(RoomId room, long seq, long upTo, int limit, RoomHead known) {
    long after = Math.max(0, seq);
    long length = Math.min(limit + 1L, upTo - after);
    if (length <= 0) {
      return new MessagePage(List.of(), false, known.rev());
    }
    long due = Math.min(length, known.seq() - after);
    Run run = read(AFTER, room, after, (int) length, known, rows -> rows.size() >= due);
    return cut(run, limit, false);
  }

  private MessagePage pageBefore(RoomId room, long seq, int limit, RoomHead known) {
    long first = Math.min(seq - 1, known.seq());
    Run run =
        read(
            BEFORE,
            room,
            seq,
            limit + 1,
            known,
            rows -> first <= 0 || (!rows.isEmpty() && rows.getFirst().seq() >= first));
    return cut(run, limit, true);
  }

  /** Drops the extra row that was read to detect a next page, and reverses descending rows. */
  private static MessagePage cut(Run run, int limit, boolean descending) {
    List<Message> rows = run.messages();
    boolean hasMore = rows.size() > limit;
    List<Message> page = new ArrayList<>(hasMore ? rows.subList(0, limit) : rows);
    if (descending) {
      Collections.reverse(page);
    }
    return new MessagePage(page, hasMore, run.rev());
  }

  @Override
  public List<Message> run(RoomId room, long fromSeq, long toSeq, int limit) {
    long from = Math.max(1, fromSeq);
    long length = Math.min(limit, toSeq - from + 1);
    Remote remote = database.remote();
    if (remote != null && length > 0) {
      return remote
          .rows()
          .read(List.of(Part.Asked.first(room, from - 1, toSeq, limit)))
          .getFirst()
          .messages();
    }
    return length <= 0
        ? List.of()
        : database
            .autocommit(
                "read messages of room " + room, question(AFTER, room, from - 1, (int) length))
            .messages();
  }

  private Run read(
      Sql sql,
      RoomId room,
      long seq,
      int limit,
      RoomHead known,
      Predicate<List<Message>> isNewEnough) {
    return database.read(
        "read history of room " + room,
        question(sql, room, seq, limit),
        run -> run.rev() >= known.rev() && isNewEnough.test(run.messages()));
  }

  private static Work<Run> question(Sql sql, RoomId room, long seq, int limit) {
    return connection -> {
      try (Query statement = sql.on(connection)) {
        statement.set("room_id", room.value());
        statement.set("seq", seq);
        statement.set("limit", limit);
        List<RoomRow> rows = statement.all(RoomRow::read);
        return new Run(RoomRow.messages(rows), RoomRow.lastRev(rows));
      }
    };
  }

  @Override
  public Map<RoomId, RoomHead> heads(Collection<RoomId> rooms) {
    if (rooms.isEmpty()) {
      return Map.of();
    }
    return database.autocommit(
        "read where rooms stand",
        connection -> {
          try (Query statement = HEADS.on(connection)) {
            statement.setLongs("room_ids", rooms, RoomId::value);
            Map<RoomId, RoomHead> heads = new HashMap<>();
            statement.all(
                row ->
                    heads.put(
                        new RoomId(row.getLong(1)), new RoomHead(row.getLong(2), row.getLong(3))));
            return heads;
          }
        });
  }

  @Override
  public Set<MessageKey> stored(Collection<MessageKey> keys) {
    if (keys.isEmpty()) {
      return Set.of();
    }
    Set<MessageKey> here = storedHere(keys);
    Remote remote = database.remote();
    return remote == null || here.size() == keys.size() ? here : withRemote(remote, keys, here);
  }

  private Set<MessageKey> storedHere(Collection<MessageKey> keys) {
    return database.autocommit(
        "look for " + keys.size() + " messages",
        connection -> {
          try (Query statement = STORED.on(connection)) {
            statement.setLongs("room_ids", keys, key -> key.roomId().value());
            statement.setLongs("user_ids", keys, key -> key.userId().value());
            statement.setUuids("client_ids", keys, MessageKey::clientId);
            return Set.copyOf(statement.all(PostgresMessageStore::key));
          }
        });
  }

  /**
   * Adds the keys of messages that are in the external store or have moved back since the local
   * lookup.
   */
  private Set<MessageKey> withRemote(
      Remote remote, Collection<MessageKey> keys, Set<MessageKey> here) {
    Set<MessageKey> others = new HashSet<>(keys);
    others.removeAll(here);
    Map<RoomId, Long> ends = new HashMap<>();
    heads(others.stream().map(MessageKey::roomId).collect(Collectors.toSet()))
        .forEach((room, head) -> ends.put(room, head.seq()));
    Set<MessageKey> all = new HashSet<>(here);
    remote.rows().find(others, ends).forEach(message -> all.add(MessageKey.of(message)));
    others.removeAll(all);
    if (!others.isEmpty()) {
      all.addAll(storedHere(others));
    }
    return all;
  }

  @Override
  public boolean namesTooMany(RoomId room, UserId writer, String content) {
    Names names = new Names();
    names.add(room, writer, content);
    return !names.isEmpty()
        && database.autocommit(
            "look for whom a text names",
            connection -> {
              try (Query statement = Names.QUESTION.on(connection)) {
                names.ask(statement);
                names.read(statement.results());
                return names.exceed(room, writer, content);
              }
            });
  }

  @Override
  public boolean haveFiles(RoomId room, UserId sender, List<FileId> files, Instant since) {
    return database.autocommit(
        "look for the files of a message",
        connection -> {
          try (Query statement = WAITING_FILES.on(connection)) {
            statement.set("room_id", room.value());
            statement.set("user_id", sender.value());
            statement.setLongs("file_ids", files, FileId::value);
            statement.set("since", since);
            return statement.one(row -> row.getLong(1)).orElse(0L) == files.size();
          }
        });
  }

  private static MessageKey key(ResultSet row) throws SQLException {
    return new MessageKey(
        new RoomId(row.getLong(1)), new UserId(row.getLong(2)), row.getObject(3, UUID.class));
  }
}
