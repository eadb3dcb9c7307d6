package io.kodama.core.store.cassandra;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.summingInt;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.kodama.core.store.MemberReaction;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.RemoteMessageStoreProvider;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.cassandra.Partitions.ChangePartition;
import io.kodama.core.store.cassandra.Partitions.ClientIdPartition;
import io.kodama.core.store.cassandra.Partitions.MessagePartition;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.preflight.UnmetRequirement;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Stores messages in three Cassandra tables, defined in {@code cql/messages.cql}. */
final class CassandraRemoteMessageStore implements RemoteMessageStoreProvider.ConnectedStore {

  /** Maximum values in an IN clause. This is ScyllaDB's default limit. */
  private static final int MAX_IN_VALUES = 100;

  /**
   * Up to this many bytes of one room are written in one batch even though they span two
   * partitions, because a request costs more than its payload. Nodes warn about multi-partition
   * batches above 5 KiB.
   */
  private static final int MAX_MULTI_PARTITION_BATCH_BYTES = 4_000;

  private static final int MESSAGE_OVERHEAD_BYTES = 250;

  private final CassandraSessionManager sessions;
  private final QueryExecutor requests;

  CassandraRemoteMessageStore(CassandraSessionManager sessions, Duration timeout) {
    this.sessions = sessions;
    requests = new QueryExecutor(sessions::session, timeout);
  }

  private CassandraStatements statements() {
    return sessions.statements();
  }

  @Override
  public void put(
      long number, List<Message> messages, Map<MessagePosition, List<MemberReaction>> reactions) {
    WriteBatcher<Object> writes = new WriteBatcher<>();
    Map<RoomId, Integer> sizes =
        messages.stream()
            .collect(
                groupingBy(Message::roomId, summingInt(CassandraRemoteMessageStore::estimateSize)));
    for (Message message : messages) {
      MessagePosition position = MessagePosition.of(message);
      RoomId room = message.roomId();
      boolean isSmall = Objects.requireNonNull(sizes.get(room)) <= MAX_MULTI_PARTITION_BATCH_BYTES;
      String details =
          MessageDetailsCodec.write(message, reactions.getOrDefault(position, List.of()));
      writes.add(
          isSmall ? room : MessagePartition.of(position),
          statements().putMessage(number, message, details),
          message.content().length() + details.length());
      writes.add(
          isSmall ? room : ClientIdPartition.of(position),
          statements().putClientId(number, message),
          0);
      if (message.revision().rev() > 0) {
        writes.add(ChangePartition.of(message), statements().putChange(number, message), 0);
      }
    }
    requests.executeAll(writes.statements());
  }

  /** Estimates the bytes written for a message. A message with details counts as large. */
  private static int estimateSize(Message message) {
    return MESSAGE_OVERHEAD_BYTES
        + (message.isPlain()
            ? message.content().getBytes(StandardCharsets.UTF_8).length
            : MAX_MULTI_PARTITION_BATCH_BYTES);
  }

  @Override
  public List<Message> readRange(RoomId room, long fromSeq, long toSeq) {
    return fromSeq > toSeq
        ? List.of()
        : readMessages(
            LongStream.rangeClosed(
                    Partitions.messageBucket(fromSeq), Partitions.messageBucket(toSeq))
                .mapToObj(
                    part ->
                        statements().readRange(new MessagePartition(room, part), fromSeq, toSeq))
                .toList());
  }

  @Override
  public List<Message> readAt(Collection<MessagePosition> positions) {
    return readRows(positions).map(CassandraStatements::toMessage).toList();
  }

  @Override
  public Map<MessagePosition, List<MemberReaction>> readReactions(
      Collection<MessagePosition> positions) {
    return readRows(positions)
        .collect(
            toMap(
                CassandraStatements::toPosition,
                row -> MessageDetailsCodec.reactions(CassandraStatements.details(row))));
  }

  private Stream<Row> readRows(Collection<MessagePosition> positions) {
    Map<MessagePartition, List<Long>> parts =
        positions.stream()
            .distinct()
            .collect(groupingBy(MessagePartition::of, mapping(MessagePosition::seq, toList())));
    List<Statement<?>> queries = new ArrayList<>();
    parts.forEach((part, seqs) -> queries.addAll(positionQueries(part, seqs)));
    return requests.executeAll(queries).stream().filter(CassandraStatements::isMessage);
  }

  /**
   * Returns the queries for the given positions. Consecutive positions are cheaper to read as a
   * range.
   */
  private List<? extends Statement<?>> positionQueries(MessagePartition part, List<Long> seqs) {
    long first = Collections.min(seqs);
    long last = Collections.max(seqs);
    return seqs.size() > 1 && last - first + 1 == seqs.size()
        ? List.of(statements().readRange(part, first, last))
        : chunks(seqs).map(chunk -> statements().readAt(part, chunk)).toList();
  }

  @Override
  public List<ChangeEntry> readChanges(RoomId room, long afterRev, long toRev) {
    return requests
        .executeAll(
            ChangePartition.between(room, afterRev, toRev)
                .map(revs -> statements().changes(revs, afterRev, toRev))
                .toList())
        .stream()
        .map(row -> new ChangeEntry(row.getLong("rev"), row.getLong("seq")))
        .toList();
  }

  @Override
  public List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends) {
    Map<RoomId, List<Long>> ids =
        keys.stream()
            .distinct()
            .collect(groupingBy(MessageKey::roomId, mapping(ClientIdHash::of, toList())));
    List<Statement<?>> queries = new ArrayList<>();
    ids.forEach(
        (room, hashes) ->
            queries.addAll(clientIdQueries(room, hashes, ends.getOrDefault(room, 0L))));
    List<MessagePosition> positions =
        requests.executeAll(queries).stream()
            .map(CassandraStatements::toPosition)
            .filter(position -> position.seq() <= ends.getOrDefault(position.roomId(), 0L))
            .toList();
    Set<MessageKey> requested = Set.copyOf(keys);
    return readAt(positions).stream()
        .filter(message -> requested.contains(MessageKey.of(message)))
        .toList();
  }

  /** Returns the queries that find candidate positions for client ID hashes in a room. */
  private List<Statement<?>> clientIdQueries(RoomId room, List<Long> ids, long end) {
    return Partitions.clientIdBucketsUpTo(end)
        .mapToObj(span -> new ClientIdPartition(room, span))
        .flatMap(span -> chunks(ids).map(chunk -> statements().findClientIds(span, chunk)))
        .collect(toList());
  }

  @Override
  public void erase(long number, Collection<MessagePosition> positions) {
    WriteBatcher<MessagePartition> writes = new WriteBatcher<>();
    positions.stream()
        .distinct()
        .forEach(
            position ->
                writes.add(MessagePartition.of(position), statements().erase(number, position), 0));
    requests.executeAll(writes.statements());
  }

  @Override
  public void deleteRoom(long number, RoomId room, RoomHead end) {
    List<Statement<?>> deletions = new ArrayList<>();
    Partitions.allMessageBuckets(end.seq())
        .forEach(
            part ->
                deletions.add(
                    statements().deletePartition(number, new MessagePartition(room, part))));
    Partitions.allClientIdBuckets(end.seq())
        .forEach(
            span ->
                deletions.add(
                    statements().deletePartition(number, new ClientIdPartition(room, span))));
    ChangePartition.between(room, 0, end.rev())
        .forEach(revs -> deletions.add(statements().deletePartition(number, revs)));
    requests.executeAll(deletions);
  }

  private List<Message> readMessages(List<? extends Statement<?>> queries) {
    return requests.executeAll(queries).stream()
        .filter(CassandraStatements::isMessage)
        .map(CassandraStatements::toMessage)
        .toList();
  }

  private static Stream<List<Long>> chunks(List<Long> values) {
    return IntStream.iterate(0, from -> from < values.size(), from -> from + MAX_IN_VALUES)
        .mapToObj(from -> values.subList(from, Math.min(from + MAX_IN_VALUES, values.size())));
  }

  @Override
  public List<UnmetRequirement> checkRequirements() {
    return CassandraPreflight.run(sessions.session());
  }

  @Override
  public boolean isReady() {
    return sessions.isReady();
  }

  @Override
  public void close() {
    sessions.close();
  }
}
