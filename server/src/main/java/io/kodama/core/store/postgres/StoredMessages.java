package io.kodama.core.store.postgres;

import io.kodama.core.store.Chunk;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageRange.Request;
import io.kodama.core.store.Range;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives features access to stored messages. The tables {@code messages} and {@code reactions} lack
 * the messages that are in Cassandra, whereas these methods return the same with either store.
 *
 * <p>Only {@link #locate} checks membership. Reads count against the caller's {@link ReadBudget};
 * scans have their own.
 */
public record StoredMessages(ChatDatabase database) {

  private static final Sql SCAN_MESSAGES = Sql.of("scan_messages");
  private static final Sql SCAN_REACTIONS = Sql.of("scan_reactions");
  private static final Sql COUNT_DAILY_MESSAGES = Sql.of("count_daily_messages");
  private static final Sql LIST_CHANGED_MESSAGES = Sql.of("list_changed_messages");
  private static final Sql LIST_USER_MESSAGE_SEQS = Sql.of("list_user_message_seqs");

  /** Must match the limit of {@code list_changed_messages}. */
  private static final int MAX_RANGE_SIZE = 10_000;

  static final int CHUNK_SIZE = 500;

  /** The positions that PostgreSQL scans for one chunk, because a user's messages may be sparse. */
  private static final int SCAN_WINDOW = 20_000;

  /** Returns the position of a message in one of the user's rooms. */
  public Optional<MessagePosition> locate(UserId member, MessageId message) {
    return new MessageLocator(database, reader(database.remote(), MessageFields.METADATA))
        .find(member, message);
  }

  /** Reads the messages at these positions, including deleted ones. Omits empty positions. */
  public Map<MessagePosition, Message> readAt(
      Collection<MessagePosition> positions, MessageFields fields) {
    return reader(database.remote(), fields).readAt(positions);
  }

  /** Reads up to 10,000 messages of each range of {@code seq}, in order, including deleted ones. */
  public List<Message> read(Collection<Range> ranges, MessageFields fields) {
    return reader(database.remote(), fields)
        .read(ranges.stream().map(StoredMessages::request).toList())
        .stream()
        .flatMap(range -> range.messages().stream())
        .toList();
  }

  /** Reads a range of {@code seq} in a transaction. */
  public List<Message> read(Connection connection, Range range, MessageFields fields)
      throws SQLException {
    return reader(database.remoteInTransaction(), fields)
        .read(connection, List.of(request(range)))
        .getFirst()
        .messages();
  }

  /** Reads up to 10,000 messages of each range of {@code rev}, with the fields for clients. */
  public List<Message> readChanged(Collection<Range> ranges) {
    if (ranges.isEmpty()) {
      return List.of();
    }
    List<Message> found =
        new ArrayList<>(
            bind(database.query(LIST_CHANGED_MESSAGES), ranges).all(Rows::messageWithDetails));
    RemoteTier remote = database.remote();
    if (remote != null) {
      Map<RoomId, Long> remoteRevs =
          remote.changes().lastRemoteRev(ranges.stream().map(Range::roomId).toList());
      Set<RoomId> incomplete =
          ranges.stream()
              .filter(range -> remoteRevs.getOrDefault(range.roomId(), 0L) > range.after())
              .map(Range::roomId)
              .collect(Collectors.toSet());
      found.removeIf(message -> incomplete.contains(message.roomId()));
      for (Range range : ranges) {
        if (incomplete.contains(range.roomId())) {
          found.addAll(
              remote
                  .changes()
                  .listChangesBetween(range.roomId(), range.after(), range.upTo(), MAX_RANGE_SIZE));
        }
      }
    }
    return found;
  }

  /**
   * An author's messages of one day in a room.
   *
   * @param day the start of the day in UTC
   */
  public record AuthorDay(RoomId room, UserId author, Instant day) {}

  /** Counts the messages of ranges of up to 10,000 positions, including deleted ones. */
  public Map<AuthorDay, Long> countByAuthorAndDay(Collection<Range> ranges) {
    if (database.remote() == null) {
      return bind(database.query(COUNT_DAILY_MESSAGES), ranges)
          .toMap(
              row ->
                  new AuthorDay(
                      new RoomId(row.getLong(1)),
                      new UserId(row.getLong(2)),
                      SqlValues.instant(row, 3)),
              row -> row.getLong(4));
    }
    // The ranges bound the read, because it loads no text.
    return ReadBudget.exempt(() -> read(ranges, MessageFields.METADATA)).stream()
        .map(
            one ->
                new AuthorDay(
                    one.roomId(), one.userId(), one.timestamp().truncatedTo(ChronoUnit.DAYS)))
        .collect(Collectors.groupingBy(day -> day, Collectors.counting()));
  }

  /** Returns the reader for the newest messages and unread counts of many ranges. */
  public UnreadMessageReader unread() {
    return new UnreadMessageReader(database);
  }

  /**
   * Returns the first chunk of a range's messages, excluding deleted ones. Its cursor is the {@code
   * after} of the remaining range.
   *
   * @param author the author to filter by; null for all
   */
  public Chunk<Message> scan(Range range, @Nullable UserId author) {
    return ReadBudget.fit(
        CHUNK_SIZE,
        size ->
            database.remote() == null
                ? scanDatabase(range, author, size)
                : scanBoth(range, author, MessageFields.ALL, size));
  }

  private Chunk<Message> scanDatabase(Range range, @Nullable UserId author, int size) {
    List<Message> found =
        queryWindow(SCAN_MESSAGES, range)
            .setOrNull("user_id", author == null ? null : author.value())
            .set("limit", size)
            .all(Rows::messageWithDetails);
    return chunk(found, range, found.size() == size ? found.getLast().seq() : windowEnd(range));
  }

  private Chunk<Message> scanBoth(
      Range range, @Nullable UserId author, MessageFields fields, int size) {
    long upTo = Math.min(range.upTo(), range.after() + size);
    List<Message> all = read(List.of(new Range(range.roomId(), range.after(), upTo)), fields);
    List<Message> found =
        all.stream()
            .filter(message -> !message.isDeleted())
            .filter(message -> author == null || message.userId().equals(author))
            .toList();
    return chunk(found, range, all.size() == size ? upTo : range.upTo());
  }

  /** A reaction of a known user in a known room. */
  public record UserReaction(long seq, String reaction) {}

  /** Returns the first chunk of a user's reactions in a range of {@code seq}, in order. */
  public Chunk<UserReaction> scanReactions(Range range, UserId user) {
    RemoteTier remote = database.remote();
    if (remote == null) {
      List<UserReaction> found =
          queryWindow(SCAN_REACTIONS, range)
              .set("user_id", user)
              .all(row -> new UserReaction(row.getLong(1), row.getString(2)));
      return chunk(found, range, windowEnd(range));
    }
    Chunk<Message> chunk = scanBoth(range, null, MessageFields.METADATA, CHUNK_SIZE);
    List<MessagePosition> positions =
        chunk.items().stream()
            .filter(message -> !message.revision().reactions().isEmpty())
            .map(MessagePosition::of)
            .toList();
    Map<MessagePosition, Set<String>> own = remote.reactions().findByUser(user, positions);
    List<UserReaction> found = new ArrayList<>();
    for (MessagePosition position : positions) {
      own.getOrDefault(position, Set.of()).stream()
          .sorted()
          .forEach(reaction -> found.add(new UserReaction(position.seq(), reaction)));
    }
    return new Chunk<>(found, chunk.next());
  }

  /**
   * Ensures that these messages have their rows in PostgreSQL until the transaction ends. May lock
   * the room.
   */
  public void makeLocal(Connection connection, RoomId room, Collection<Long> seqs)
      throws SQLException {
    RemoteTier remote = database.remoteInTransaction();
    if (remote != null) {
      remote
          .loader()
          .ensureLocal(connection, seqs.stream().map(seq -> new MessageRowKey(room, seq)).toList());
    }
  }

  /** Runs a transaction whose statements need the rows of a message. */
  public <T> T withLocal(MessagePosition position, String operation, Work<T> work) {
    return database.transact(
        operation,
        connection -> {
          makeLocal(connection, position.roomId(), List.of(position.seq()));
          return work.run(connection);
        });
  }

  /** Deletes messages on behalf of their authors, and commits if that changes any. */
  public List<Outcome> delete(Connection connection, List<Message> messages, Instant now)
      throws SQLException {
    return apply(connection, messages, new Change.Delete(), now);
  }

  /**
   * Deletes the messages of a user in a room, with one transaction for each few hundred. Notes that
   * other users have edited remain.
   */
  public void deleteByAuthor(RoomId room, UserId author, Instant now) {
    String operation = "delete messages of user " + author;
    Set<Long> kept = new HashSet<>();
    boolean hasMore;
    do {
      hasMore =
          ReadBudget.fit(
              CHUNK_SIZE,
              size ->
                  database.transact(
                      operation,
                      connection -> eraseLocal(connection, room, author, kept, size, now) == size));
    } while (hasMore);
    // The external store has no index by author, so the whole room is scanned.
    for (Long after = 0L; database.remote() != null && after != null; ) {
      Chunk<Message> chunk =
          scanBoth(
              new Range(room, after, Long.MAX_VALUE), author, MessageFields.METADATA, CHUNK_SIZE);
      ReadBudget.batches(
              chunk.items(),
              part ->
                  database.transact(
                      operation, connection -> apply(connection, part, new Change.Erase(), now)))
          .forEach(_ -> {});
      after = chunk.next();
    }
  }

  /** Skips the messages in {@code kept}, and adds those that remain. */
  private int eraseLocal(
      Connection connection, RoomId room, UserId author, Set<Long> kept, int limit, Instant now)
      throws SQLException {
    List<ChangeRequest> deletions =
        LIST_USER_MESSAGE_SEQS
            .on(connection)
            .set("room_id", room)
            .set("user_id", author)
            .setLongs("kept", kept, seq -> seq)
            .set("limit", limit)
            .all(row -> byAuthor(room, row.getLong(1), author, new Change.Erase(), now));
    for (Outcome outcome : apply(connection, deletions)) {
      if (outcome instanceof Outcome.Done(Message message) && !message.isDeleted()) {
        kept.add(message.seq());
      }
    }
    return deletions.size();
  }

  private List<Outcome> apply(
      Connection connection, List<Message> messages, Change change, Instant now)
      throws SQLException {
    return apply(
        connection,
        messages.stream()
            .filter(message -> !message.isDeleted())
            .map(
                message -> byAuthor(message.roomId(), message.seq(), message.userId(), change, now))
            .toList());
  }

  private List<Outcome> apply(Connection connection, List<ChangeRequest> changes)
      throws SQLException {
    return new ChangeBatch(connection, database.remoteInTransaction()).apply(changes);
  }

  private static ChangeRequest byAuthor(
      RoomId room, long seq, UserId author, Change change, Instant now) {
    return new ChangeRequest(room, seq, author, change, false, Instant.EPOCH, now);
  }

  private TieredMessageReader reader(@Nullable RemoteTier remote, MessageFields fields) {
    return new TieredMessageReader(database, remote == null ? null : remote.store(), fields);
  }

  private static Request request(Range range) {
    return Request.first(range.roomId(), range.after(), range.upTo(), MAX_RANGE_SIZE);
  }

  static PooledQuery bind(PooledQuery statement, Collection<Range> ranges) {
    return statement
        .setLongs("room_ids", ranges, range -> range.roomId().value())
        .setLongs("after", ranges, Range::after)
        .setLongs("up_to", ranges, Range::upTo);
  }

  private PooledQuery queryWindow(Sql sql, Range range) {
    return database
        .query(sql)
        .set("room_id", range.roomId())
        .set("after", range.after())
        .set("up_to", windowEnd(range));
  }

  private static long windowEnd(Range range) {
    return Math.min(range.upTo(), range.after() + SCAN_WINDOW);
  }

  private static <T> Chunk<T> chunk(List<T> items, Range range, long reached) {
    return new Chunk<>(items, reached < range.upTo() ? reached : null);
  }
}
