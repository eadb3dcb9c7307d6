package io.kodama.core.store.postgres;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageRange;
import io.kodama.core.store.MessageRange.Request;
import io.kodama.core.store.RemoteChunkReader;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.StoreUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads messages from the database and the external store. This is the only class that merges the
 * two.
 *
 * <p>The database is queried first, for the room's head and its messages in a range. Because {@code
 * seq} has no gaps, the other positions of the range are in the external store. A message that
 * moves between the two queries is in neither result, so both are repeated. If a message is in both
 * stores, the database takes precedence.
 *
 * @param store null if all messages are in the database
 */
record TieredMessageReader(
    ChatDatabase database, @Nullable RemoteMessageStore store, MessageFields fields) {

  private static final Sql READ_LOCAL_RANGES = Sql.of("read_local_ranges");
  private static final int RANGE_INDEX_COLUMN = Rows.MESSAGE_COLUMNS + Rows.DETAIL_COLUMNS + 3;

  /** A few attempts are enough, because a message moves rarely. */
  static final int MAX_ATTEMPTS = 5;

  /** From this many messages of a room on, a range read is cheaper than individual reads. */
  private static final int MIN_RANGE_READ_SIZE = 200;

  /** Queries the database for its messages in some ranges. */
  private interface LocalQuery<E extends Exception> {
    List<MessageRange> run(List<Request> requested) throws E;
  }

  /** Returns one complete range per request, in order. */
  List<MessageRange> read(List<Request> requested) {
    return complete(requested, readLocal(requested), this::readLocal);
  }

  /** Reads complete ranges on a transaction's connection. */
  List<MessageRange> read(Connection connection, List<Request> requested) throws SQLException {
    return complete(
        requested,
        readLocal(connection, requested),
        incomplete -> readLocal(connection, incomplete));
  }

  /** Reads one range, from a standby if it has reached the position that the caller knows. */
  MessageRange read(Request requested, RoomHead known) {
    List<Request> all = List.of(requested);
    List<MessageRange> ranges =
        database.read(
            "read history of room " + requested.room(),
            connection -> readLocal(connection, all),
            found -> found.getFirst().hasReached(known));
    return complete(all, ranges, this::readLocal).getFirst();
  }

  /**
   * Returns the current state of the messages at these positions. Omits positions without a
   * message.
   */
  Map<MessagePosition, Message> readAt(Collection<MessagePosition> positions) {
    return byPosition(read(toRanges(positions)));
  }

  /** Reads the messages at these positions on a transaction's connection. */
  Collection<Message> readAt(Connection connection, Collection<MessagePosition> positions)
      throws SQLException {
    return byPosition(read(connection, positions.stream().map(Request::of).toList())).values();
  }

  /**
   * Finds the messages with these keys in the external store. Ignores an entry at a position where
   * the database has another message, because it was never committed.
   *
   * @param ends the last {@code seq} of each key's room
   */
  List<Message> find(Connection connection, Set<MessageKey> keys, Map<RoomId, Long> ends)
      throws SQLException {
    return find(keys, ends, requested -> readLocal(connection, requested));
  }

  /** Finds the messages with these keys in the external store, outside a transaction. */
  List<Message> find(Set<MessageKey> keys, Map<RoomId, Long> ends) {
    return find(keys, ends, this::readLocal);
  }

  private <E extends Exception> List<Message> find(
      Set<MessageKey> keys, Map<RoomId, Long> ends, LocalQuery<E> localQuery) throws E {
    List<MessageKey> candidates =
        keys.stream().filter(key -> ends.getOrDefault(key.roomId(), 0L) > 0).toList();
    List<Message> found =
        store == null || candidates.isEmpty() ? List.of() : store.find(candidates, ends);
    if (found.isEmpty()) {
      return found;
    }
    Map<MessagePosition, Message> local =
        byPosition(
            localQuery.run(found.stream().map(MessagePosition::of).map(Request::of).toList()));
    return found.stream()
        .map(message -> local.getOrDefault(MessagePosition.of(message), message))
        .filter(message -> keys.contains(MessageKey.of(message)))
        .toList();
  }

  /** Merges consecutive positions, because each request costs its own lookups. */
  private static List<Request> toRanges(Collection<MessagePosition> positions) {
    List<Request> ranges = new ArrayList<>();
    positions.stream()
        .map(Request::of)
        .sorted(
            Comparator.comparingLong((Request one) -> one.room().value())
                .thenComparingLong(Request::after))
        .forEach(
            next -> {
              Request last = ranges.isEmpty() ? null : ranges.getLast();
              if (last != null && last.room().equals(next.room()) && last.upTo() == next.after()) {
                ranges.set(
                    ranges.size() - 1,
                    Request.first(last.room(), last.after(), next.upTo(), last.size() + 1));
              } else {
                ranges.add(next);
              }
            });
    return ranges;
  }

  private static Map<MessagePosition, Message> byPosition(List<MessageRange> ranges) {
    return ranges.stream()
        .flatMap(range -> range.messages().stream())
        .collect(Collectors.toMap(MessagePosition::of, message -> message, (one, _) -> one));
  }

  private <E extends Exception> List<MessageRange> complete(
      List<Request> requested, List<MessageRange> local, LocalQuery<E> localQuery) throws E {
    if (store == null) {
      return local;
    }
    List<MessageRange> ranges = new ArrayList<>(fillFromRemote(local));
    for (int attempt = 1; ; attempt++) {
      int[] incomplete =
          IntStream.range(0, ranges.size()).filter(i -> !ranges.get(i).isComplete()).toArray();
      if (incomplete.length == 0) {
        return ranges;
      }
      if (attempt == MAX_ATTEMPTS) {
        throw lost(ranges.get(incomplete[0]).missingPositions().getFirst());
      }
      List<MessageRange> retried =
          fillFromRemote(
              localQuery.run(IntStream.of(incomplete).mapToObj(requested::get).toList()));
      for (int i = 0; i < incomplete.length; i++) {
        ranges.set(incomplete[i], retried.get(i));
      }
    }
  }

  /** Returns the positions of a range that are empty in both stores. */
  List<MessagePosition> lost(Request requested) {
    List<MessagePosition> missing = List.of();
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      missing = fillFromRemote(readLocal(List.of(requested))).getFirst().missingPositions();
      if (missing.isEmpty()) {
        return missing;
      }
    }
    return missing;
  }

  /**
   * Returns the positions that are empty in both stores. The room must be locked, so that no
   * message moves.
   */
  List<MessagePosition> lost(Connection connection, Request requested) throws SQLException {
    return fillFromRemote(readLocal(connection, List.of(requested))).getFirst().missingPositions();
  }

  private static StoreUnavailableException lost(MessagePosition position) {
    String message =
        "message %d of room %s is missing from both databases; run `kodama history check`"
            .formatted(position.seq(), position.roomId());
    return new StoreUnavailableException(message, new IllegalStateException(message));
  }

  /** Fills the gaps of ranges from the external store. */
  private List<MessageRange> fillFromRemote(List<MessageRange> ranges) {
    RemoteChunkReader chunks = new RemoteChunkReader(Objects.requireNonNull(store), fields);
    List<MessagePosition> scattered = new ArrayList<>();
    Map<MessagePosition, Message> found = new HashMap<>();
    for (MessageRange range : ranges) {
      List<MessagePosition> missing = range.isComplete() ? List.of() : range.missingPositions();
      if (missing.size() >= MIN_RANGE_READ_SIZE || (ranges.size() == 1 && missing.size() > 1)) {
        chunks
            .readRange(range.room(), missing.getFirst().seq(), missing.getLast().seq())
            .forEach(message -> found.put(MessagePosition.of(message), message));
      } else {
        scattered.addAll(missing);
      }
    }
    chunks.readAt(scattered).forEach(message -> found.put(MessagePosition.of(message), message));
    return found.isEmpty() ? ranges : ranges.stream().map(range -> range.fillGaps(found)).toList();
  }

  private List<MessageRange> readLocal(List<Request> requested) {
    return requested.isEmpty()
        ? List.of()
        : database.autocommit(
            "read message ranges", connection -> readLocal(connection, requested));
  }

  private record Row(int number, long after, long upTo, RoomMessageRow row) {}

  private List<MessageRange> readLocal(Connection connection, List<Request> requested)
      throws SQLException {
    Map<Integer, List<Row>> rows =
        READ_LOCAL_RANGES
            .on(connection)
            .set("fields", fields)
            .setLongs("room_ids", requested, range -> range.room().value())
            .setLongs("after_seqs", requested, Request::after)
            .setLongs("up_to", requested, Request::upTo)
            .setLongs("sizes", requested, range -> (long) range.size())
            .setFlags("are_last", requested, Request::isLast)
            .all(
                row ->
                    new Row(
                        row.getInt(RANGE_INDEX_COLUMN) - 1,
                        row.getLong(RANGE_INDEX_COLUMN + 1),
                        row.getLong(RANGE_INDEX_COLUMN + 2),
                        RoomMessageRow.read(row)))
            .stream()
            .collect(Collectors.groupingBy(Row::number));
    return IntStream.range(0, requested.size())
        .mapToObj(i -> toRange(requested.get(i).room(), rows.getOrDefault(i, List.of())))
        .toList();
  }

  private static MessageRange toRange(RoomId room, List<Row> rows) {
    if (rows.isEmpty()) {
      return MessageRange.empty(room);
    }
    Row first = rows.getFirst();
    List<Message> messages = RoomMessageRow.messages(rows.stream().map(Row::row).toList());
    return new MessageRange(room, first.after(), first.upTo(), messages, first.row().head());
  }
}
